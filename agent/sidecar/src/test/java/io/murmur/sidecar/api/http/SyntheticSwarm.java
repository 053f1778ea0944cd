package io.murmur.sidecar.api.http;

import io.murmur.config.HostPort;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.KeyPrefixes;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.watch.Feed;
import io.murmur.sidecar.feature.watch.Watch;
import io.murmur.sidecar.feature.watch.Watch.Filter;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web page for a swarm of any size. The members are synthetic; the server, documents and watch are the real
 * ones.
 */
final class SyntheticSwarm implements AutoCloseable {
    private static final long LOOPBACK = 0x0000_FFFF_7F00_0001L;
    private static final int KEYS = 500;
    /** One change in this many affects a member; the others are writes. */
    private static final int WRITES_A_MEMBER = 10;

    private static final int SUSPECTS = 5;

    private final Hasher hasher = new Hasher();
    private final Random random = new Random(1);
    private final Feed feed = new Feed(1, 10_000, 1 << 24);
    private final RequestThreads threads = new RequestThreads();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<Member> members = new ArrayList<>();
    private final Deque<Integer> suspects = new ArrayDeque<>();
    private final @Nullable SyntheticTree tree;
    private final Listener listener;

    /** A flat swarm. */
    SyntheticSwarm(int port, int size) throws Exception {
        this(port, IntStream.range(0, size).mapToObj(SyntheticSwarm::member).toList(), null);
    }

    /** A tree, as its first agent sees it. */
    SyntheticSwarm(SyntheticTree tree) throws Exception {
        this(0, tree.group(0), tree);
    }

    private SyntheticSwarm(int port, List<Member> group, @Nullable SyntheticTree tree) throws Exception {
        this.tree = tree;
        members.addAll(group);
        List<Route> all = new ArrayList<>(routes());
        all.addAll(tree == null ? List.of() : tree.routes());
        RouteTable routes = new RouteTable(all, true);
        listener = new Listener(
                "port",
                new HostPort("127.0.0.1", port),
                new ServerContext(
                        routes,
                        new RequestGuard(100, false, List::of),
                        Access.OPEN,
                        100,
                        BodyBudget.forHeap(100),
                        OutputBudget.forJvm(new Troubles()),
                        new Watchers(10),
                        threads,
                        new Paces(() -> 100),
                        null,
                        null));
    }

    private static Member member(int i) {
        return new Member(
                1 + i * 0x0123_4567_89ABL,
                new Address(0, LOOPBACK, 1 + i),
                0,
                Status.ALIVE,
                "agent-" + i,
                new Zone("eu-west/" + i % 3));
    }

    String address() {
        return "http://127.0.0.1:" + listener.bound().getPort() + "/";
    }

    private long self() {
        return members.getFirst().id();
    }

    private List<Route> routes() {
        return List.of(
                Route.get("/v1/version", _ -> ApiResponse.json(200, version())),
                Route.get(
                                "/v1/members",
                                request -> ApiResponse.json(
                                        200,
                                        tree == null || request.sent(GatherParameters.GROUP) != null
                                                ? members()
                                                : tree.members(request)))
                        .parameters(SyntheticTree.memberParameters()),
                Route.get("/v1/health/ready", _ -> ApiResponse.json(200, health())),
                Route.get("/v1/entries", _ -> ApiResponse.json(200, new EntriesDocument(List.of(), null)))
                        .parameters(Parameter.LIMIT, Parameter.PREFIX),
                Route.get(
                                "/v1/convergence/{key}",
                                _ -> ApiResponse.json(
                                        200, new ConvergenceDocument(random.nextDouble(), 9, 120, null, null)))
                        .parameters(Parameter.SCOPE, GatherParameters.GROUP),
                Route.get(
                                "/v1/watch",
                                _ -> ApiResponse.stream(channel -> {
                                    Filter wanted = new Filter(
                                            Scope.SWARM,
                                            true,
                                            new KeyPrefixes(List.of()),
                                            true,
                                            self(),
                                            () -> ExpiryIndex.NONE);
                                    Watch watch = new Watch(
                                            new EventStream(channel), feed, "change", wanted.interest(), wanted);
                                    watch.start(null, TimeUnit.SECONDS.toNanos(10));
                                    return watch;
                                }))
                        .parameters(Parameter.OF, Parameter.INTERNAL));
    }

    private VersionDocument version() {
        return new VersionDocument(
                "test",
                Encodings.hex(self()),
                "agent-0",
                "127.0.0.1:1",
                0,
                "",
                "test",
                Encodings.hex(self()),
                "agent-0");
    }

    private synchronized MembersDocument members() {
        return new MembersDocument(
                members.stream()
                        .map(member -> MemberDocument.of(member, self()))
                        .toList(),
                members.size(),
                members.size(),
                null,
                CoverageDocument.ofRoster(members.size(), tree != null));
    }

    private HealthDocument health() {
        return new HealthDocument(
                true, true, "ready", members.size(), KEYS, "", "", "ok", List.of(), true, null, 0, null);
    }

    /** Starts generating changes at this rate. */
    void change(int perSecond) {
        var _ = clock.scheduleAtFixedRate(
                this::change, 0, TimeUnit.SECONDS.toNanos(1) / perSecond, TimeUnit.NANOSECONDS);
    }

    private synchronized void change() {
        Member member = members.get(1 + random.nextInt(members.size() - 1));
        if (random.nextInt(WRITES_A_MEMBER) == 0) {
            toggleSuspicion(suspects.size() < SUSPECTS ? members.indexOf(member) : suspects.remove());
        } else {
            byte[] key = ("load/" + random.nextInt(KEYS)).getBytes(StandardCharsets.UTF_8);
            byte[] value = Long.toString(random.nextLong()).getBytes(StandardCharsets.UTF_8);
            Origin origin = new Origin(Version.of(System.currentTimeMillis(), 0), member.id(), Scope.SWARM);
            long delay = TimeUnit.MILLISECONDS.toNanos(5 + random.nextInt(90));
            feed.event(
                    new Event.EntryApplied(Entry.put(origin, key, value, hasher), member.id(), 1, delay, null, false));
        }
        feed.viewPublished();
    }

    /** Suspects a live member, or has a suspect one refute the suspicion. A killed member stays dead. */
    private void toggleSuspicion(int number) {
        Member member = members.get(number);
        if (member.status() == Status.DEAD) {
            return;
        }
        boolean live = member.status() == Status.ALIVE;
        if (live) {
            suspects.add(number);
        }
        members.set(number, member.with(member.incarnation() + 1, live ? Status.SUSPECT : Status.ALIVE));
        feed.event(new Event.MemberChanged(members.get(number), member.status()));
    }

    synchronized void kill(int number) {
        Member member = members.get(number);
        members.set(number, member.with(Status.DEAD));
        feed.event(new Event.MemberChanged(members.get(number), member.status()));
        feed.viewPublished();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        listener.close();
        threads.close();
    }

    /** Serves the page for manual inspection. Arguments: port, members, changes per second, minutes. */
    public static void main(String... args) throws Exception {
        try (SyntheticSwarm swarm = new SyntheticSwarm(Integer.parseInt(args[0]), Integer.parseInt(args[1]))) {
            swarm.change(Integer.parseInt(args[2]));
            System.out.println(swarm.address());
            var _ = new CountDownLatch(1)
                    .await(Duration.ofMinutes(Long.parseLong(args[3])).toSeconds(), TimeUnit.SECONDS);
        }
    }
}

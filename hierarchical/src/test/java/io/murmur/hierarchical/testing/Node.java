package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.election.Election;
import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.election.ElectionHost;
import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.wire.ElectionMessage;
import io.murmur.hierarchical.wire.ElectionReader;
import io.murmur.hierarchical.wire.ElectionWriter;
import io.murmur.hierarchical.wire.Ids;
import io.murmur.hierarchical.wire.Reading;
import io.murmur.protocol.host.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The host of one member: its clock, which drifts, its disk, and the election that runs while it is up. */
public final class Node implements ElectionHost {
    public final long id;

    /** What happened here since the list was last cleared. */
    public final List<ElectionEvent> events = new ArrayList<>();

    final Traffic traffic = new Traffic();

    private final Group net;
    private final int priority;
    private final double rate;
    private Ids view = Ids.NONE;
    private Disk disk = Disk.SOUND;
    private HardState kept;
    /** The last state that the disk confirmed. */
    private HardState confirmed;

    private Election election;
    int passed;
    private boolean up = true;
    /** What happens to the member once its machine goes on; null while that runs. */
    private @Nullable List<Runnable> missed;

    private boolean deaf;
    private long jumpedNanos;
    private int life;

    Node(Group net, long id, int priority, double rate, HardState kept) {
        this.net = net;
        this.id = id;
        this.priority = priority;
        this.rate = rate;
        this.kept = kept;
        this.confirmed = kept;
        this.election = begin();
    }

    /** The condition of a member's disk. */
    enum Disk {
        SOUND,
        /** The disk stores nothing. */
        FULL,
        /** The disk stores what it is given, but confirms it too late. */
        SLOW
    }

    void disk(Disk next) {
        disk = next;
    }

    private Election begin() {
        return new Election(Group.ID, id, priority, net.settings, kept, new SeededRandom(net.random.nextLong()), this);
    }

    void start() {
        election.start(clockNanos());
        election.members(clockNanos(), view);
    }

    /** Returns this member's own time. It began elsewhere, and runs at another rate than true time. */
    public long clockNanos() {
        return id * 1_000_000_007L + (long) (net.nowNanos() * rate) + jumpedNanos;
    }

    /**
     * Stops the machine for a time, which its clock counts.
     *
     * @param asleep whether the network is off meanwhile, so that datagrams to it are lost
     */
    public void standStill(long nanos, boolean asleep) {
        if (missed != null) {
            return;
        }
        List<Runnable> waiting = new ArrayList<>();
        missed = waiting;
        deaf = asleep;
        net.after(nanos, () -> {
            missed = null;
            deaf = false;
            net.checker.stepped(this); // an application asks at once whether it acts
            waiting.forEach(Runnable::run);
        });
    }

    /** Moves the clock forward at once. An agent does so after a sleep that the system did not tell it of. */
    public void jump(long nanos) {
        jumpedNanos += nanos;
        net.checker.stepped(this);
    }

    /** Does something as soon as the machine runs. */
    private void whenAwake(Runnable what) {
        if (missed == null) {
            what.run();
        } else {
            missed.add(what);
        }
    }

    public Election election() {
        return election;
    }

    public boolean up() {
        return up;
    }

    public boolean acts() {
        return up && election.acts(clockNanos());
    }

    /** Returns how many heartbeats the member relayed since the group was last asked to count anew. */
    public int passed() {
        return passed;
    }

    boolean abstains() {
        return kept.abstains();
    }

    public void crash() {
        up = false;
        life++;
    }

    /** Starts again with what the disk holds. */
    public void restart() {
        life++;
        up = true;
        confirmed = kept;
        net.checker.recalls(this, kept);
        election = begin();
        start();
    }

    /** Starts again after the disk was lost, and knows that it was. */
    public void restartWithoutDisk() {
        kept = HardState.lost(Configuration.NONE);
        restart();
    }

    public void members(Ids seen) {
        view = seen;
        if (up) {
            election.members(clockNanos(), seen);
            net.checker.stepped(this);
        }
    }

    public void leave() {
        election.leave(clockNanos());
    }

    void receive(long from, byte[] bytes) {
        if (!deaf) {
            whenAwake(() -> hear(from, bytes));
        }
    }

    private void hear(long from, byte[] bytes) {
        if (up) {
            switch (ElectionReader.read(bytes, 0, bytes.length)) {
                case Reading.Read read -> take(from, read.message());
                case Reading.Rejected rejected -> throw new AssertionError("rejected its own codec: " + rejected);
            }
            net.checker.stepped(this);
        }
    }

    private void take(long from, ElectionMessage message) {
        election.receive(clockNanos(), from, message);
        if (message instanceof ElectionMessage.Heartbeat heartbeat) {
            net.checker.heard(this, heartbeat);
        }
    }

    @Override
    public boolean send(long to, ElectionMessage message) {
        if (message instanceof ElectionMessage.Heartbeat heartbeat && heartbeat.origin() != id) {
            passed++;
        }
        net.checker.sends(this, message, to);
        net.carry(id, to, ElectionWriter.write(message));
        return true;
    }

    @Override
    public void schedule(long delayNanos, long token) {
        int now = life;
        net.after(
                (long) Math.ceil(delayNanos / rate),
                () -> whenAwake(() -> {
                    if (up && life == now) {
                        election.fire(clockNanos(), token);
                        net.checker.stepped(this);
                    }
                }));
    }

    @Override
    public boolean keep(long term, long vote) {
        boolean told = write(new HardState(term, vote, kept.configuration(), kept.abstains()));
        if (told) {
            net.checker.keeps(this, confirmed, term, vote);
            confirmed = new HardState(term, vote, confirmed.configuration(), kept.abstains());
        }
        return told;
    }

    @Override
    public boolean keep(Configuration configuration) {
        boolean told = write(new HardState(kept.term(), kept.vote(), configuration, kept.abstains()));
        if (told) {
            net.checker.keeps(this, confirmed.configuration(), configuration);
            confirmed = new HardState(confirmed.term(), confirmed.vote(), configuration, kept.abstains());
        }
        return told;
    }

    /** Returns whether the disk confirms in time that it holds a state. */
    private boolean write(HardState next) {
        boolean told = disk == Disk.SOUND || (disk == Disk.SLOW && kept.equals(next));
        kept = disk == Disk.FULL ? kept : next;
        return told;
    }

    @Override
    public void observe(ElectionEvent event) {
        events.add(event);
        net.checker.observes(this, event);
    }
}

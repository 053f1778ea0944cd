package io.murmur.sidecar.feature.authority;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.publish.PublishedIndex;
import io.murmur.sidecar.trust.authority.AuthorityPlan;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The entries that replace the authority: its plans, and the successor's passport for this agent. Thread-safe. */
public final class AuthorityEntries implements Observer {
    private static final String PLAN = OwnedName.RESERVED + "authority-plan/";
    private static final String PASSPORT = OwnedName.RESERVED + "carried-passport/";

    private final AtomicBoolean changed = new AtomicBoolean();
    private final PublishedIndex<AuthorityPlan> plans = new PublishedIndex<>(
            name -> name.startsWith(PLAN),
            (_, entry) -> AuthorityPlan.read(Bytes.of(entry.value())),
            (_, _, _) -> changed.set(true));
    private final PublishedIndex<Passport> passports;

    /** Creates the index of the agent with an id. */
    public AuthorityEntries(long self) {
        passports = new PublishedIndex<>(
                passportName(self)::equals, (_, entry) -> Passport.read(Bytes.of(entry.value())), (_, _, _) -> {});
    }

    static String name(AuthorityPlan plan) {
        return PLAN + Encodings.hex(plan.subject().prefix());
    }

    static String passportName(long agent) {
        return PASSPORT + Encodings.hex(agent);
    }

    @Override
    public void event(Event event) {
        plans.event(event);
        passports.event(event);
    }

    void restore(State state) {
        plans.restore(state);
        passports.restore(state);
    }

    /** Returns whether a plan has arrived since the last call. */
    boolean takeChanged() {
        return changed.getAndSet(false);
    }

    /** Returns the plans, unverified. */
    Stream<AuthorityPlan> plans() {
        return plans.items().map(PublishedIndex.Item::value);
    }

    /** Returns the passports that were published for this agent, unverified. */
    Stream<Passport> passports() {
        return passports.items().map(PublishedIndex.Item::value);
    }
}

package io.murmur.sidecar.feature.admin;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.admin.SwarmKeys.Holder;
import io.murmur.sidecar.feature.admin.SwarmKeys.KeySet;
import io.murmur.sidecar.feature.admin.SwarmKeys.Listing;
import io.murmur.sidecar.feature.admin.SwarmKeys.Tally;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.security.Keyring;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the admin routes. As in {@link Encodings}, their comments become the API's descriptions. */
public final class OperationDocuments {
    private OperationDocuments() {}

    /**
     * What the caller may do.
     *
     * @param role {@code read}, {@code write} or {@code admin}
     * @param tokens whether a token granted the role; false if this listener requires none
     * @param development {@code true} under {@code murmur dev}, where the agent's page may write without a token;
     *     absent otherwise
     * @param socket the Unix socket whose users have the role {@code admin}; present only if {@code api.role} limits the caller
     * @param team the caller's team; absent if it is in none
     * @param job its name in that team
     * @param ledger whether that team can use the ledger here
     */
    public record AccessDocument(
            String role,
            boolean tokens,
            @Nullable Boolean development,
            @Nullable String socket,
            @Nullable String team,
            @Nullable String job,
            @Nullable Boolean ledger) {
        public static AccessDocument inTeam(Caller caller, boolean ledger) {
            return new AccessDocument(caller.role().label(), true, null, null, caller.team(), caller.job(), ledger);
        }

        static AccessDocument of(Caller caller, String socket) {
            boolean tokens = !caller.name().isEmpty();
            boolean refers = !tokens && caller.role() != AccessRole.ADMIN && !socket.isEmpty();
            return caller.equals(Caller.DEVELOPER)
                    ? new AccessDocument(caller.role().label(), false, true, null, null, null, null)
                    : new AccessDocument(
                            caller.role().label(),
                            tokens,
                            null,
                            refers ? Path.of(socket).toAbsolutePath().toString() : null,
                            null,
                            null,
                            null);
        }
    }

    /**
     * The result of a configuration reload.
     *
     * @param taken the changed settings that are now in effect, such as {@code log.level}
     * @param restart the changed settings that require a restart
     */
    public record ReloadDocument(List<String> taken, List<String> restart) {
        static ReloadDocument of(Reload.Result result) {
            return new ReloadDocument(result.applied(), result.restart());
        }
    }

    /**
     * The swarm's keys, identified by number. Key material is never returned.
     *
     * @param key the key that was added, made primary or removed; absent if no change was requested
     * @param agents the members that have not left, starting with this agent and its group. In a tree, one page of
     *     the others follows, and after a change also one agent of each set
     * @param total the number of agents on all pages
     * @param next the value of {@code after} for the next page; absent on the last
     * @param sets the live agents of the whole answer, counted by their keys
     * @param coverage whom the answer covers
     */
    public record KeysDocument(
            @Nullable String key,
            List<KeyHolderDocument> agents,
            int total,
            @Nullable String next,
            @Nullable List<KeySetDocument> sets,
            @Nullable CoverageDocument coverage) {
        static KeysDocument of(@Nullable Integer changed, Listing listing, Tally tally) {
            Stream<Holder> examples =
                    changed == null ? Stream.empty() : tally.sets().stream().map(KeySet::example);
            return new KeysDocument(
                    changed == null ? null : Keyring.formatId(changed),
                    SwarmKeys.distinct(Stream.concat(listing.holders().stream(), examples)).stream()
                            .map(KeyHolderDocument::of)
                            .toList(),
                    listing.total(),
                    listing.next() == 0 ? null : Encodings.hex(listing.next()),
                    tally.sets().stream().map(KeySetDocument::of).toList(),
                    listing.coverage().partial() ? listing.coverage() : tally.coverage());
        }
    }

    /**
     * The agent's permit to change the swarm's keys.
     *
     * @param untilMillis when it expires, in milliseconds since 1970
     */
    public record KeyPermitDocument(long untilMillis) {}

    /**
     * The live agents that have the same keys, in the same order.
     *
     * @param keys their key numbers; empty for the agents that have not published them
     * @param agents how many they are
     * @param example the name of one of them
     */
    public record KeySetDocument(List<String> keys, int agents, String example) {
        static KeySetDocument of(KeySet set) {
            KeyHolderDocument example = KeyHolderDocument.of(set.example());
            return new KeySetDocument(example.keys(), set.agents(), example.name());
        }
    }

    /**
     * The keys of one agent.
     *
     * @param id the agent's id
     * @param name the agent's name
     * @param status {@code alive}, {@code suspect} or {@code dead}
     * @param keys its key numbers, four hexadecimal digits each; it encrypts with the first and decrypts with any.
     *     Empty if it has not published them, which is normal while the swarm has a single key
     */
    public record KeyHolderDocument(String id, String name, String status, List<String> keys) {
        static KeyHolderDocument of(Holder holder) {
            return new KeyHolderDocument(
                    Encodings.hex(holder.member().id()),
                    holder.member().name(),
                    Encodings.lower(holder.member().status()),
                    holder.numbers().stream().map(Keyring::formatId).toList());
        }
    }
}

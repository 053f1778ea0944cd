package io.murmur.sidecar.admin;

import io.murmur.sidecar.admin.SwarmKeys.Holder;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.security.Keyring;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents of the API for operators. Their comments are descriptions as well, as in {@link Documents}. */
public final class OperationDocuments {
    private OperationDocuments() {}

    /**
     * What came of reading the configuration again.
     *
     * @param taken the settings that have changed and are in force now, such as {@code log.level}
     * @param restart the settings that have changed and need a restart
     */
    public record ReloadDocument(List<String> taken, List<String> restart) {
        static ReloadDocument of(Reload.Result result) {
            return new ReloadDocument(result.taken(), result.restart());
        }
    }

    /**
     * The keys of the swarm, by their numbers. The keys themselves are never told.
     *
     * @param key the one that was added, used or removed; absent if nothing was asked to change
     * @param agents all members that have not left, the one that answers first
     */
    public record KeysDocument(@Nullable String key, List<KeyHolderDocument> agents) {
        static KeysDocument of(@Nullable Integer changed, List<Holder> holders) {
            return new KeysDocument(
                    changed == null ? null : Keyring.text(changed),
                    holders.stream().map(KeyHolderDocument::of).toList());
        }
    }

    /**
     * The keys of an agent.
     *
     * @param id of the agent
     * @param name of the agent
     * @param status {@code alive}, {@code suspect} or {@code dead}
     * @param keys the numbers of its keys, four hexadecimal digits each: it seals with the first and opens with all; empty if it
     *     has not told them, as agents do while a swarm has one key
     */
    public record KeyHolderDocument(String id, String name, String status, List<String> keys) {
        static KeyHolderDocument of(Holder holder) {
            return new KeyHolderDocument(
                    Documents.hex(holder.member().id()),
                    holder.member().name(),
                    Documents.lower(holder.member().status()),
                    holder.numbers().stream().map(Keyring::text).toList());
        }
    }
}

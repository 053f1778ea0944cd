package io.murmur.sidecar.admin;

import io.murmur.sidecar.admin.KeyRotation.Holder;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.security.Keyring;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of the admin routes. As in {@link Encodings}, their comments become the API's descriptions. */
public final class OperationDocuments {
    private OperationDocuments() {}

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
     * @param agents all members that have not left, starting with this agent
     */
    public record KeysDocument(@Nullable String key, List<KeyHolderDocument> agents) {
        static KeysDocument of(@Nullable Integer changed, List<Holder> holders) {
            return new KeysDocument(
                    changed == null ? null : Keyring.formatId(changed),
                    holders.stream().map(KeyHolderDocument::of).toList());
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

package io.murmur.sidecar.api.http;

import io.murmur.config.Config;
import io.murmur.sidecar.os.process.Account;
import io.murmur.sidecar.os.process.Libc;
import io.murmur.sidecar.os.process.SocketOwner;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Who may use an API on loopback that has no tokens: root, the agent's user, and the members of its group.
 *
 * @param others the names or ids of further users
 */
public record LocalUsers(List<String> others) {
    /** Returns null if the API admits any user. At another address, callers may be of other machines. */
    static @Nullable LocalUsers of(Config.Api api) throws UnknownHostException {
        boolean applies = api.enabled()
                && api.tokens().isEmpty()
                && !api.users().contains("*")
                && api.bind().resolve().getAddress().isLoopbackAddress();
        return applies && !Libc.MAC ? new LocalUsers(api.users()) : null;
    }

    /** Returns why a connection is not admitted, or null. */
    @Nullable
    public Problem refusal(SocketAddress remote, SocketAddress local) {
        OptionalInt owner = remote instanceof InetSocketAddress from && local instanceof InetSocketAddress to
                ? SocketOwner.of(from, to)
                : OptionalInt.empty();
        if (owner.isEmpty()) {
            return Problem.of(
                    ProblemKind.ROLE,
                    "the agent cannot tell which user is calling; set api.tokens, or api.users: ['*'] to admit all");
        }
        int user = owner.getAsInt();
        if (user == 0 || user == Account.ownUser() || others.contains(Integer.toUnsignedString(user))) {
            return null;
        }
        Account account = Account.of(user);
        return others.contains(account.name()) || account.groups().contains(Account.ownGroup())
                ? null
                : Problem.of(
                        ProblemKind.ROLE,
                        "the user " + account.name()
                                + " may not use this agent; add it to the agent's group or to api.users (MURMUR_API_USERS)");
    }
}

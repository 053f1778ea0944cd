package io.murmur.sidecar.trust.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends every kind of token to every route, and compares with a list that is kept by hand. */
@Timeout(120)
class RouteAccessIT {
    /** Each may do all that those before it may. */
    private static final List<String> RANKS = List.of("anonymous", "read", "limited", "write", "admin");

    private record Token(String name, String rank, AccessRole role, String limits) {
        String secret() {
            return name.repeat(12);
        }
    }

    private static final List<Token> TOKENS = List.of(
            new Token("none", "anonymous", AccessRole.ANONYMOUS, ""),
            new Token("reader", "read", AccessRole.READ, ""),
            new Token("server", "limited", AccessRole.WRITE, " serve=0"),
            new Token("caller", "limited", AccessRole.WRITE, " call=0"),
            new Token("writer", "write", AccessRole.WRITE, ""),
            new Token("operator", "admin", AccessRole.ADMIN, ""));

    private static Map<String, String> listed() throws Exception {
        Map<String, String> ranks = new TreeMap<>();
        try (InputStream in = Objects.requireNonNull(RouteAccessIT.class.getResourceAsStream("routes.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> ranks.put(words[1], words[0]));
        }
        return ranks;
    }

    @Test
    void eachRouteAdmitsExactlyTheListedTokens(@TempDir Path folder) throws Exception {
        Path file = Files.write(
                folder.resolve("tokens"),
                TOKENS.stream()
                        .skip(1)
                        .map(token -> Tokens.line(token.name, token.role, token.secret()) + token.limits)
                        .toList());
        Map<String, String> listed = listed();
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start("api: {tokens: '" + file + "'}");
            assertEquals(
                    listed.keySet(),
                    agent.routes().stream()
                            .map(route -> route.method() + " " + route.path())
                            .collect(Collectors.toCollection(TreeSet::new)));
            List<String> wrong = new ArrayList<>();
            for (Map.Entry<String, String> route : listed.entrySet()) {
                for (Token token : TOKENS) {
                    int status = send(Requests.to(agent), route.getKey(), token);
                    boolean admitted = status != 401 && status != 403;
                    if (admitted != RANKS.indexOf(token.rank) >= RANKS.indexOf(route.getValue())) {
                        wrong.add(route.getKey() + " with the token " + token.name + ": " + status);
                    }
                }
            }
            assertEquals(List.of(), wrong);
        }
    }

    /** An unknown parameter is rejected after the token is checked, so no route runs. */
    private static int send(Requests api, String route, Token token) throws Exception {
        String[] words = route.split(" ", 2);
        HttpRequest.Builder request = api.request(words[1].replaceAll("\\{\\w+}", "0") + "?unknown=1")
                .method(words[0], HttpRequest.BodyPublishers.noBody());
        return api.send(
                        token.role == AccessRole.ANONYMOUS
                                ? request
                                : request.header("Authorization", "Bearer " + token.secret()))
                .statusCode();
    }
}

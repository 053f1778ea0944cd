package io.murmur.sidecar.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.ConfigReader;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent answers as {@code docs/openapi.yaml} says. */
@Timeout(60)
class ContractIT {
    private static final String SERVICE = "{\"port\":80,\"check\":{\"ttl\":\"1m\"}}";

    /** The only agent of a swarm with leaders, so that it has everything to tell. */
    private static Sidecar start() throws Exception {
        String yaml = """
                swarm: {topology: hierarchical}
                agent: {bind: "127.0.0.1:0"}
                api: {bind: "127.0.0.1:0"}
                """;
        Keyring keyring = Keyring.of("it", List.of(Keyring.generate(new SecureRandom())));
        return Sidecar.start(ConfigReader.read("contract.yaml", yaml, Map.of()), keyring, "test", List.of());
    }

    @Test
    void everyRequestThatIsDescribedIsAnsweredAsDescribed() throws Exception {
        try (Sidecar agent = start()) {
            Requests api = Requests.to(agent);
            try (Events events = api.events("/v1/leader/watch", null)) {
                while (!events.next().data().contains("\"acts\":true")) {
                    // the agent still elects itself
                }
            }
            try (Events events = api.events("/v1/watch?of=all", "gone-1")) {
                assertEquals("ready", events.next().name());
                assertEquals("reset", events.next().name());
                assertEquals(200, api.put("/v1/entries/a/key", "value").statusCode());
                assertEquals("change", events.next().name());
            }
            for (String request : Contract.requests()) {
                if (!request.endsWith("/watch") && !request.equals("GET /v1/events")) { // which never end
                    api.put("/v1/entries/a/key", "value"); // an earlier request may have deleted it
                    api.put("/v1/services/web", SERVICE);
                    ask(api, request);
                }
            }
        }
    }

    private static String body(String request) {
        return switch (request) {
            case "POST /v1/entries" -> "{\"changes\": [{\"key\": \"a/key\", \"value\": \"one\"}]}";
            case "PUT /v1/services/{service}" -> SERVICE;
            default -> request.startsWith("PUT") ? "value" : "";
        };
    }

    private static void ask(Requests api, String request) throws Exception {
        String method = request.substring(0, request.indexOf(' '));
        String path = request.substring(method.length() + 1)
                .replace("{key}", "a/key")
                .replace("{service}", "web")
                .replace("{tag}", "role")
                .replace("{id}", "0")
                .replace("{session}", "0")
                .replace("{restore}", "0")
                .replace("{lock}", "0")
                .replace("{name}", "deploy")
                .replace("{question}", "0")
                .replace("{voter}", "0");
        String query = request.equals("DELETE /v1/entries") ? "?prefix=a/" : "";
        HttpRequest.Builder builder = api.request(path + query).method(method, BodyPublishers.ofString(body(request)));
        HttpResponse<String> answer = api.send(builder);
        boolean isMissing =
                path.contains("/0") || path.matches("/v1/(questions|voters|epoch|revocations|ledger.*|sessions)");
        boolean hasNoKeyFile = request.equals("POST /v1/keys");
        int status = answer.statusCode() == 204 ? 200 : answer.statusCode(); // some have nothing to say
        assertEquals(isMissing ? 404 : hasNoKeyFile ? 409 : 200, status, () -> request + ": " + answer.body());
    }
}

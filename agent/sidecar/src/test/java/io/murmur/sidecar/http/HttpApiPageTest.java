package io.murmur.sidecar.http;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's pages about the API are made from its table of routes, which is bound to an agent. */
class HttpApiPageTest {
    private static List<Route> routes = List.of();

    @BeforeAll
    static void readTheTable() throws Exception {
        Config config =
                ConfigReader.read("test.yaml", "{agent: {bind: '127.0.0.1:0'}, api: {bind: '127.0.0.1:0'}}", Map.of());
        Keyring keyring = Keyring.of("test", List.of(Keyring.generate(new SecureRandom())));
        try (Sidecar sidecar = Sidecar.start(config, keyring, "test", List.of())) {
            routes = sidecar.routes();
        }
    }

    @Test
    void thePageHasEveryRequestAnswerEventAndProblem() throws IOException {
        HttpApiPage made = new HttpApiPage(routes);
        Page page = Page.of("docs/reference/http-api.md");
        page.mustHold("the requests", made.requests());
        page.mustHold("the parameters", made.parameters());
        page.mustHold("the documents", made.documents());
        page.mustHold("the events", made.events());
        page.mustHold("the problems", made.problems());
    }

    @Test
    void theDescriptionForProgramsIsCurrent() throws IOException {
        Page.of("docs/openapi.yaml").mustBe(OpenApi.text(routes));
    }
}

package io.murmur.sidecar.api.http;

import io.murmur.protocol.manual.Page;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The API reference and the OpenAPI description are generated from a running agent's routes. */
class HttpApiPageTest {
    private static List<Route> routes = List.of();

    @BeforeAll
    static void readTheTable() {
        try (TestSwarm swarm = new TestSwarm()) {
            routes = swarm.start().routes();
        }
    }

    @Test
    void theReferencePageIsCurrent() throws IOException {
        HttpApiPage generated = new HttpApiPage(routes);
        Page page = Page.of("docs/reference/http-api.md");
        page.mustHold("the requests", generated.requests());
        page.mustHold("the parameters", generated.parameters());
        page.mustHold("the documents", generated.documents());
        page.mustHold("the events", generated.events());
        page.mustHold("the problems", generated.problems());
    }

    @Test
    void theOpenApiDescriptionIsCurrent() throws IOException {
        Page.of("docs/openapi.yaml").mustBe(OpenApi.text(routes));
    }
}

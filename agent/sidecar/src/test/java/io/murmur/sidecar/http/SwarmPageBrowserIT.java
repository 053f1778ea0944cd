package io.murmur.sidecar.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.access.Tokens;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The swarm's web page in a real browser. */
@Timeout(180)
class SwarmPageBrowserIT {
    private static final String MARKUP = "<img src=x onerror=document.title=1>";
    private static final String HEADLINE = "document.getElementById('headline').textContent";

    @TempDir
    private Path directory = Path.of("");

    private Sidecar agent(TestSwarm swarm, String token) throws Exception {
        Path tokens = Files.writeString(directory.resolve("tokens"), Tokens.line("will", AccessRole.WRITE, token));
        return swarm.start("{agent: {name: '" + MARKUP + "'}, api: {tokens: '" + tokens + "'}}");
    }

    private static void put(Requests api, String token, String key, String value) throws Exception {
        HttpRequest.Builder request = api.request("/v1/entries/" + key)
                .header("Authorization", "Bearer " + token)
                .PUT(BodyPublishers.ofString(value));
        assertEquals(200, api.send(request).statusCode());
    }

    @Test
    void aPersonWithATokenReadsProvesAndWritesByKeyboardAlone() throws Exception {
        String token = Tokens.generate(new SecureRandom());
        try (TestSwarm swarm = new TestSwarm();
                Chromium browser = new Chromium(directory)) {
            Sidecar agent = agent(swarm, token);
            Requests api = Requests.to(agent);
            put(api, token, "%3Cb%3Ebold%3C%2Fb%3E", MARKUP);
            browser.show(360, 780, true);
            browser.open("http://127.0.0.1:" + api.address().getPort() + "/");
            browser.await("document.activeElement?.id === 'token'");
            browser.type(token);
            browser.press("Enter");
            browser.await(HEADLINE + " === 'This agent is alone in its swarm'");

            browser.await("document.querySelector('#keys tbody button')?.textContent === '<b>bold</b>'");
            agent.registrations().updateTags(tags -> tags.with("role", "db")).join();
            browser.await("document.querySelector('#members tbody')?.textContent.includes('role=db')");

            browser.evaluate("document.getElementById('prefix').focus()");
            for (int i = 0; i < 2; i++) {
                browser.press("Tab"); // past the scrollable list to its first key
            }
            browser.press("Enter");
            browser.await("document.querySelector('#keys dl')?.textContent.includes('present under the swarm root')");
            assertEquals(
                    MARKUP,
                    browser.evaluate("document.querySelector('#keys pre').textContent")
                            .asText());

            browser.evaluate("document.getElementById('value').select()");
            browser.type("plain");
            browser.press("Tab");
            browser.press("Enter");
            browser.await("document.querySelector('.editor [role=status]').textContent.startsWith('Written')");
            browser.await("document.querySelector('#writes tbody')?.textContent.includes('plain')");

            assertEquals(
                    360,
                    browser.evaluate("document.documentElement.scrollWidth").asInt(),
                    "no horizontal overflow");
            assertEquals(0, browser.evaluate("document.images.length").asInt(), "markup is not interpreted");
            assertEquals(
                    MARKUP + " · Murmur", browser.evaluate("document.title").asText());
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void inATreeTheHeadlineCountsTheSwarmAndShowsALostGroup() throws Exception {
        try (TestSwarm swarm = new TestSwarm();
                Chromium browser = new Chromium(directory)) {
            Sidecar agent = swarm.startTree(9, "{}").getFirst();
            List<List<Sidecar>> groups = swarm.groups();
            browser.show(1100, 900, false);
            browser.open("http://127.0.0.1:" + Requests.to(agent).address().getPort() + "/");
            browser.await(HEADLINE + " === '9 members are alive in " + groups.size() + " groups'");
            browser.await("document.getElementById('members').innerText.includes('of this agent’s group')");

            swarm.kill(groups.getLast());
            browser.await(HEADLINE + " === 'At least " + swarm.agents().size() + " members are alive in "
                    + (groups.size() - 1) + " groups. 1 group is lost'");
            browser.await("document.getElementById('troubles').textContent.includes('murmur forget --group')");
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void drawsAThousandChangingMembersAndShowsTheRemedyForADeadOne() throws Exception {
        try (SyntheticSwarm swarm = new SyntheticSwarm(0, 1_000);
                Chromium browser = new Chromium(directory)) {
            browser.show(1200, 900, false);
            swarm.change(100);
            browser.open(swarm.address());
            browser.await(HEADLINE + " === '1,000 members are alive'");
            browser.await("document.querySelector('#writes tbody')?.rows.length === 8");
            swarm.kill(7);
            browser.await(HEADLINE + " === '999 members are alive, and 1 is dead'");
            JsonNode todo = browser.evaluate("document.querySelector('#troubles code').textContent");
            assertTrue(todo.asText().startsWith("murmur forget agent-7 --api http://127.0.0.1:"), todo.toString());
            browser.await("""
                    (() => {
                      const ring = document.querySelector('.ring canvas');
                      const pixels = ring.getContext('2d').getImageData(0, 0, ring.width, ring.height).data;
                      const colours = new Set();
                      for (let i = 0; i < pixels.length; i += 4) {
                        if (pixels[i + 3] === 255) colours.add([...pixels.slice(i, i + 3)].join());
                      }
                      const live = '91,135,176';
                      const dead = '200,30,30';
                      return colours.has(live) && colours.has(dead);
                    })()""");
            assertEquals(List.of(), browser.errors());
        }
    }
}

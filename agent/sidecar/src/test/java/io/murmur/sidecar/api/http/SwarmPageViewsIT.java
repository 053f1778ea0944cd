package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.CommandTrace;
import io.murmur.sidecar.cli.demo.RunningDevSwarm;
import io.murmur.sidecar.cli.demo.RunningDevSwarm.Agent;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionDocument;
import io.murmur.sidecar.testing.CommandRun;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each view of the web page, in a real browser, on a tree with a ledger and voters. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SwarmPageViewsIT {
    private static final String MARKUP = "<img src=x>";

    /** Counts the open watches, by wrapping fetch before the page loads. */
    private static final String COUNT_STREAMS = """
            {
              const original = fetch;
              window.confirm = () => true;
              window.streams = new Set();
              window.streamsMax = 0;
              window.fetch = async (path, options) => {
                const response = await original(path, options);
                if (response.headers.get('Content-Type')?.includes('event-stream') && !options.signal.aborted) {
                  streams.add(path);
                  streamsMax = Math.max(streamsMax, streams.size);
                  options.signal.addEventListener('abort', () => streams.delete(path));
                }
                return response;
              };
            }""";

    private final List<AutoCloseable> started = new ArrayList<>();
    private Chromium browser;
    private List<Agent> agents;
    private Requests api;

    @BeforeAll
    @Timeout(240)
    void start(@TempDir Path directory) throws Exception {
        browser = new Chromium(directory);
        started.add(browser);
        RunningDevSwarm swarm = new RunningDevSwarm(5);
        started.add(swarm);
        agents = swarm.agents();
        api = requests(agents.getFirst());
        browser.call("Page.enable", Map.of());
        browser.call("Page.addScriptToEvaluateOnNewDocument", Map.of("source", COUNT_STREAMS));
        browser.show(390, 844, false);
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    @AfterEach
    void thePageKeptItsLimits() throws Exception {
        assertEquals(List.of(), browser.errors());
        assertEquals(0, browser.evaluate("document.images.length").asInt(), "markup is not interpreted");
        assertTrue(browser.evaluate("streamsMax").asInt() <= 2, "two windows leave two connections for requests");
    }

    private static Requests requests(Agent agent) {
        return new Requests(new InetSocketAddress(
                InetAddress.ofLiteral("127.0.0.1"), URI.create(agent.api()).getPort()));
    }

    private void open(String address) throws Exception {
        browser.open(agents.getFirst().api() + "/ui/" + address);
    }

    private String post(String path, String body) throws Exception {
        return Eventually.read(
                        () -> api.send(api.request(path).POST(BodyPublishers.ofString(body))),
                        response -> response.statusCode() / 100 == 2)
                .body();
    }

    private void put(String path, String body) throws Exception {
        Eventually.until(() -> api.put(path, body).statusCode() / 100 == 2);
    }

    private void fill(String field, String text) throws Exception {
        browser.await("(field => (field.focus(), field.select(), true))(document.querySelector('" + field + "'))");
        browser.type(text);
    }

    private void awaitOnlyRow(String card, String text) throws Exception {
        browser.awaitText(card + " tbody tr:only-child", text);
    }

    /** Asserts that the view fits a phone, and that its commands succeed. Watches, which never end, are left out. */
    private void assertUsable() throws Exception {
        browser.await("!document.querySelector('[aria-busy]') && document.documentElement.scrollWidth === 390");
        String script = """
                [...document.querySelectorAll('.view > :not(#troubles) .command code')].map(code =>
                  [...code.children].slice(1).map(word => word.textContent.replace(/^'(.*)'$/, '$1')))""";
        // the list of agents loads again once the page knows the size of the tree
        JsonNode commands = Eventually.read(() -> browser.evaluate(script), found -> !found.isEmpty());
        for (JsonNode command : commands) {
            String[] words = command.valueStream().map(JsonNode::asText).toArray(String[]::new);
            if (!command.toString().contains("watch\"")) {
                CommandRun result = Eventually.read(() -> CommandRun.of(words), it -> it.code() % 2 == 0);
                assertEquals(0, result.code(), () -> command + ": " + result);
            }
        }
    }

    @Test
    void zoomsFromTheTopToAnAgentOfAnotherGroupAndBack() throws Exception {
        Agent far = agents.stream()
                .filter(agent -> !agent.group().equals(agents.getFirst().group()))
                .findFirst()
                .orElseThrow();
        assertEquals(200, requests(far).put("/v1/tags/note", "x".repeat(200)).statusCode());
        assertEquals(
                200,
                requests(far).put("/v1/services/only-there", "{\"port\": 80}").statusCode());
        assertEquals(200, api.put("/v1/services/only-here", "{\"port\": 80}").statusCode());
        open("#/tree");
        browser.click("#children a[href$='" + far.group() + "']");
        browser.click("#members a[href$='" + far.id() + "']");
        browser.awaitText("#member", "note=xxx");
        browser.awaitText("#services", "only-there");
        assertFalse(browser.text("#services").contains("only-here"));
        assertUsable();

        browser.reload();
        browser.awaitText("h1", far.name());
        browser.evaluate("history.back()");
        browser.awaitText("h1", "Group " + far.group().substring(0, 8));

        open("#/agents?q=note%3D" + "x".repeat(200));
        browser.await("document.querySelector('#members tbody')?.rows.length === 1");
        browser.awaitText("#members tbody", far.name());
        assertUsable();
    }

    @Test
    void explainsAnAddressThatLeadsNowhere() throws Exception {
        Requests.assertProblem(400, api.get("/v1/services?agent=ada"));
        Requests.assertProblem(404, api.get("/v1/tree/nonsense"));
        open("#/tree/0000000000000001");
        browser.awaitText("[role=alert]", "the tree has no group");
        open("#/agents/0000000000000001");
        browser.awaitText("main", "No group that responded lists this agent");
        for (String address : List.of("#/constructor", "#/keys/%ff")) {
            open("#/events");
            browser.awaitText("h1", "Events");
            open(address);
            browser.awaitText("h1", "Not found");
        }
    }

    @Test
    void namesAServiceOutageAndItsReason() throws Exception {
        put("/v1/services/db", "{\"port\": 5432, \"check\": {\"ttl\": \"1s\"}}");
        open("#/");
        browser.awaitText("#headline .bad", "db has no healthy instance");
        assertFalse(browser.text("#headline .bad").contains("alive"), "good news is not an alarm");
        browser.awaitText("#troubles", "At ada: ");
        assertUsable();
        browser.click("#troubles a[href='#/services/db']");
        browser.awaitText("#instances tbody", "unhealthy");
        assertUsable();

        put("/v1/services/db", "{\"port\": 5432}");
        browser.await("document.querySelector('#instances tbody .badge').textContent === 'healthy'");
        browser.click(".trail a");
        browser.awaitText("#services tbody", "5 of 5 healthy");
        assertUsable();
    }

    @Test
    void aFailedCheckIsAProblemAndTheFiltersFindIt() throws Exception {
        put("/v1/services/cache", "{\"port\": 1}");
        Requests other = requests(agents.getLast());
        other.put("/v1/services/cache", "{\"port\": 2, \"check\": {\"ttl\": \"1s\"}}");
        open("#/");
        browser.awaitText("#troubles", "cache has 1 unhealthy instance");
        browser.awaitText("#status.bad", "problem");
        open("#/services?health=degraded");
        awaitOnlyRow("#services", "cache");
        browser.click("#services tbody a");
        browser.click("#instances .filter a[href$='=unhealthy']"); // the previous view has such a link too
        awaitOnlyRow("#instances", ":2unhealthy");
        browser.click(".filter a[href$='=healthy']");
        awaitOnlyRow("#instances", ":1healthy");
        assertUsable();
        other.delete("/v1/services/cache");
    }

    @Test
    void showsAllOfASmallTreeAndFindsPartOfAName() throws Exception {
        open("#/");
        browser.awaitText("#members .legend", "5 alive");
        browser.reload();
        browser.awaitText("#members .legend", "5 alive");
        put("/v1/entries/spreading", "1");
        browser.awaitText(".spread", "spreading");
        assertFalse(browser.text(".spread").contains(" 0\u00a0%"), "this agent has the write");
        put("/v1/tags/skills", "search,code,plan,test,write");
        open("#/agents?q=skills%3Dwrite");
        awaitOnlyRow("#members", "skills=search,code,plan,test,+1 more");
        open("#/agents?q=cle");
        awaitOnlyRow("#members", "cleo");
        browser.click(".filter a[href$='=dead']");
        browser.awaitText("#members", "No agent matches");
        assertUsable();
    }

    @Test
    void showsALargeValueAndNeverItsSizeAsTheValue() throws Exception {
        String prompt = MARKUP.repeat(2_048);
        put("/v1/entries/prompts/long", prompt);
        open("#/keys/prompts/");
        browser.awaitText("#keys tbody i", "large value, 22 KiB");
        browser.click("a.key");
        browser.awaitText("#entry pre", prompt);
    }

    @Test
    void showsAndChangesValuesThatMerge() throws Exception {
        open("#/counters");
        fill("[name=Name]", "a/" + MARKUP);
        fill("[name=Amount]", "9007199254740993");
        browser.click("#change .primary");
        awaitOnlyRow("#values", "a/" + MARKUP + "9,007,199,254,740,993");
        browser.click("#values tbody a");
        browser.awaitText("#value", "9,007,199,254,740,993");
        assertUsable();
        browser.click("#value button.bad");
        browser.awaitText("#values", "There are no counters");

        put("/v1/maps/owners/fields/a%2Fb", MARKUP);
        open("#/maps/owners");
        awaitOnlyRow("#value", "a/b" + MARKUP);
        browser.click(".actions button");
        browser.await("document.querySelector('[name=Field]').value === 'a/b'");
        fill("[name=Value]", "ben");
        browser.click("#change .primary");
        awaitOnlyRow("#value", "a/bben");
        assertUsable();
        browser.click(".actions button.bad");
        browser.await("!document.querySelector('#value tbody')");

        open("#/maxima/peak");
        fill("[name=Number]", "-7");
        browser.click("#change .primary");
        browser.awaitText("#value dl", "Value-7");
        assertUsable();
    }

    @Test
    void showsTheFiguresOfAnAggregate() throws Exception {
        String here = "--api=" + agents.getFirst().api();
        CommandRun.succeed("aggregate", "define", "load", "--with=top:3", here);
        CommandRun.succeed("report", "load", "0.125", here);
        open("#/aggregates");
        awaitOnlyRow("#values", "top:30.125");
        browser.click("#values tbody a");
        browser.awaitText("#aggregate dl", "Mean0.125");
        awaitOnlyRow("#aggregate", "ada0.125");
        assertUsable();
    }

    @Test
    void showsKeysAsFoldersAndSkipsALargeOne() throws Exception {
        String changes = IntStream.range(0, 120)
                .mapToObj(i -> "{\"key\": \"-a/big/" + i + "\", \"value\": \"\"}")
                .collect(Collectors.joining(","));
        post("/v1/entries", "{\"changes\": [" + changes + "]}");
        put("/v1/entries/-a/z%3F%20%23%25", MARKUP);
        open("#/keys");
        browser.click("a[href='#/keys/-a/']");
        browser.awaitText("#keys tbody", "big/at least 100 keys");
        browser.awaitText("#keys tbody", "z? #% " + MARKUP);
        assertUsable();

        put("/v1/entries/-a/new", "live");
        browser.awaitText("#keys tbody", "new live");
        browser.click("#keys tbody tr:last-child a.key");
        browser.awaitText("#entry pre", MARKUP);
        browser.reload();
        browser.awaitText("#entry pre", MARKUP);
        browser.awaitText("#proof", "present under the swarm root");
        assertUsable();

        open("#/keys/-a/big/");
        browser.click("a[rel=next]");
        browser.await("document.querySelector('#keys tbody')?.rows.length === 20");
        browser.evaluate("document.getElementById('search').focus()");
        browser.type("1");
        browser.type("1");
        browser.await(
                "location.hash === '#/keys/-a/big/?q=11' && document.querySelector('#keys tbody').rows.length === 11");
    }

    @Test
    void showsTheShardsLocksSessionsAndKeysOfTheLedger() throws Exception {
        open("#/ledger");
        browser.awaitText("#shards tbody", "Shard 0");
        browser.awaitText("#locks", "No lock is held");
        String session = Json.read(post("/v1/sessions?ttl=1h", ""), SessionDocument.class)
                .session();
        put("/v1/locks/jobs/nightly?session=" + session, MARKUP);
        browser.awaitText("#locks tbody", "jobs/nightly ada" + session);
        browser.awaitText("#sessions tbody", "jobs/nightly");
        assertUsable();
        browser.click("#sessions tbody button");
        browser.awaitText("#locks", "No lock is held");

        for (int batch = 0; batch < 110; batch += 10) {
            String steps = IntStream.range(batch, batch + 10)
                    .mapToObj(i -> "{\"op\": \"put\", \"key\": \"accounts/" + i + "\", \"value\": \"1\"}")
                    .collect(Collectors.joining(","));
            post("/v1/ledger", "{\"steps\": [" + steps + "]}");
        }
        put("/v1/ledger/orders/7", "placed");
        browser.click(".tabs a[href='#/ledger-keys']");
        browser.awaitText("#keys tbody", "accounts/at least 100 keys");
        browser.click("a[href='#/ledger-keys/orders/']");
        browser.awaitText("#keys tbody", "placed");
        assertUsable();
        browser.click("a.key");
        put("/v1/ledger/orders/7", "shipped");
        browser.awaitText("#entry pre", "shipped");
        browser.reload();
        fill("#value", "returned");
        browser.click(".editor .primary");
        browser.awaitText("#entry pre", "returned");
        browser.awaitText(".editor [role=status]", "Written"); // only now has the editor the new version
        browser.click(".editor button.bad");
        Eventually.until(() -> api.get("/v1/ledger/orders/7").statusCode() == 404);
        browser.awaitText(".editor [role=status]", "Deleted");
        browser.await("!document.querySelector('#entry pre')");
        browser.click(".editor .primary");
        browser.awaitText("#entry pre", "returned");
        assertUsable();
    }

    @Test
    void followsAQuestionUntilItIsDecided() throws Exception {
        open("#/decisions");
        browser.awaitText("#voters", "5 voters");
        String here = "--api=" + agents.getFirst().api();
        String id = CommandRun.succeed("propose", "Ship " + MARKUP, "--until=1h", here);
        browser.awaitText("#open", "Ship " + MARKUP);
        browser.click("#open h3 a");
        browser.awaitText("#question", "murmur vote");
        assertUsable(); // casts this agent's vote
        Eventually.until(() -> {
            agents.forEach(agent -> CommandRun.of("vote", id, "1", "--api=" + agent.api()));
            return CommandRun.of("decisions", id, "--wait=1s", here).code() == 0;
        });
        browser.awaitText(".heading", "decided");
        assertUsable();
        browser.click(".trail a");
        browser.awaitText("#results tbody", "Ship " + MARKUP);
        assertUsable();
    }

    @Test
    void showsATraceAcrossGroupsAndRequestsItOnlyOnDemand() throws Exception {
        open("#/traces/" + "1".repeat(32));
        browser.awaitText("#waterfall", "To make a new trace");
        assertUsable(); // makes one
        browser.click("#waterfall p a");
        browser.await("([...document.querySelectorAll('#traces tbody tr')]"
                + ".find(row => row.textContent.includes('trace-example')).querySelector('a').click(), true)");
        for (Agent agent : agents.subList(1, agents.size())) {
            browser.awaitText(".waterfall", agent.name() + " process");
        }
        browser.awaitText(".waterfall .slowest", "◆");
        assertUsable();

        int requests = browser.evaluate("""
                (async () => {
                  let count = 0;
                  const original = fetch;
                  window.fetch = (path, options) => (count += path.includes('/waterfall'), original(path, options));
                  const swarm = await import('./swarm.js');
                  await new Promise(resolve => swarm.on('beat', resolve));
                  await new Promise(resolve => swarm.on('beat', resolve));
                  document.querySelector('.heading button').click();
                  await new Promise(requestAnimationFrame);
                  return count;
                })()""").asInt();
        assertEquals(1, requests, "only the button loads the trace again");
    }

    @Test
    void unfoldsALargeTrace() throws Exception {
        String changes = IntStream.range(0, 30)
                .mapToObj(i -> "{\"key\": \"traced/" + i + "\", \"value\": \"\"}")
                .collect(Collectors.joining(",", "{\"changes\": [", "]}"));
        CommandTrace trace = CommandTrace.start(Map.of());
        new Client(agents.getFirst().api(), "", "")
                .tracedBy(trace)
                .post("/v1/entries", changes.getBytes(StandardCharsets.UTF_8));
        open("#/traces/" + trace.id());
        browser.await("document.querySelector('.waterfall .folded')");
        browser.click("#waterfall a[href$='all=1']");
        browser.await("document.querySelectorAll('.waterfall li').length > 100 && !document.querySelector('.folded')");
        assertUsable();
    }

    @Test
    void showsEventsAndWatchesOnlyWhileVisible() throws Exception {
        open("#/events");
        browser.awaitText("#events", "Waiting for the next event");
        browser.awaitText("#events .command", "murmur event --watch");
        post("/v1/events/deploy", MARKUP);
        browser.awaitText("#events tbody", "deploy" + MARKUP + "ada");
        browser.await("streams.size === 2");

        setHidden(true);
        browser.await("streams.size === 0");
        post("/v1/events/meanwhile", "");
        setHidden(false);
        browser.awaitText("#events tbody", "meanwhile");
        browser.await("streams.size === 2");
    }

    private void setHidden(boolean hidden) throws Exception {
        browser.evaluate("Object.defineProperty(document, 'hidden', {value: " + hidden + ", configurable: true});"
                + "document.dispatchEvent(new Event('visibilitychange'))");
    }
}

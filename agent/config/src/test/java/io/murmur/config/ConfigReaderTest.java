package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.text.ConfigException;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.host.SendBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigReaderTest {
    @Test
    void theTemplateSetsEverySettingToItsDefault() throws ConfigException {
        assertEquals(Config.DEFAULT, read(ConfigReader.template()));
    }

    @Test
    void theTemplateDocumentsEverySetting() {
        List<String> settings = new ArrayList<>();
        ConfigReader.paths(Config.DEFAULT, "", settings);
        List<String> documented = new ArrayList<>();
        String section = "";
        boolean comment = false;
        for (String line : ConfigReader.template().lines().toList()) {
            if (line.matches("[a-z]\\w*:")) {
                section = line.replace(":", ".");
            } else if (line.matches(" {0,2}\\w+: .*")) {
                documented.add(section + line.strip().replaceAll(":.*", ""));
                assertTrue(comment, "no comment above: " + line);
            }
            comment = line.strip().startsWith("#");
        }
        assertEquals(settings, documented);
    }

    @Test
    void anEphemeralAgentStoresNothingAndTakesNoLastingRole() throws ConfigException {
        String document = "ephemeral: true\nstore: {dataDir: /data}\n";
        assertEquals("", read(document).store().dataDir());
        assertTrue(read(ConfigTemplate.with(document, Map.of())).ephemeral());
        ConfigException e =
                assertThrows(ConfigException.class, () -> read(document + "ledger: {bind: '127.0.0.1:7948'}"));
        assertTrue(
                String.valueOf(e.getMessage()).contains("an ephemeral agent cannot store the ledger"), e.getMessage());
    }

    @Test
    void aTreeUsesItsOwnSendLimit() throws ConfigException {
        SendBudget flat = read("transport:\n  datagramsMax: 900\n").settings().allowance();
        assertEquals(900, flat.datagramsMax());
        assertEquals(900, flat.payloadsMax());
        SendBudget tree = read("swarm:\n  topology: hierarchical\ntree:\n  payloadsMax: 10\n  datagramsMax: 16\n")
                .settings()
                .allowance();
        assertEquals(16, tree.datagramsMax());
        assertEquals(10, tree.payloadsMax());
        assertEquals(2, tree.kept());
    }

    @Test
    void aTreeIsLimitedByItsBandwidth() throws ConfigException {
        SendBudget tree = read("swarm:\n  topology: hierarchical\ntree:\n  bandwidth: 5MiB\n")
                .settings()
                .allowance();
        assertEquals(1 << 20, tree.bytesMax());
        ConfigException low = assertThrows(ConfigException.class, () -> read("tree:\n  bandwidth: 8KiB\n"));
        assertTrue(String.valueOf(low.getMessage()).contains("bandwidth must be at least 256KiB"), low.getMessage());
    }

    @Test
    void anEmptyFileAndAnEmptySectionMeanTheDefaults() throws ConfigException {
        assertEquals(Config.DEFAULT, read(""));
        assertEquals(Config.DEFAULT, read("gossip:\nagent:\n  name:\n"));
    }

    @Test
    void reportsAMisspeltKeyWithItsPositionAndASuggestion() {
        assertEquals(
                "test.yaml:2:3: gossip.fanot: unknown, did you mean \"fanout\"?", problem("gossip:\n  fanot: 3\n"));
    }

    @Test
    void reportsAnInvalidValueWithItsPositionAndTheExpectedType() {
        assertEquals(
                "test.yaml:2:13: gossip.interval: expected a duration such as 200ms, 5s or 1h, found \"soon\"",
                problem("gossip:\n  interval: soon\n"));
        assertEquals(
                "test.yaml:2:11: gossip.fanout: expected a whole number, found \"three\"",
                problem("gossip:\n  fanout: three\n"));
        assertEquals(
                "test.yaml:2:12: transport.sockets: expected auto or nio or epoll, found \"tcp\"",
                problem("transport:\n  sockets: tcp\n"));
        assertEquals(
                "test.yaml:2:10: agent.join[0]: expected host:port, found \"here\"",
                problem("agent:\n  join: [here]\n"));
    }

    @Test
    void reportsAValueOutOfRangeAtItsSection() {
        String problem = problem("gossip:\n  fanout: 99\n");
        assertTrue(problem.startsWith("test.yaml:2:3: gossip: fanout must be 0 to"), problem);
        String host = problem("api:\n  hosts: [\"murmur.internal:7947\"]\n");
        assertTrue(host.contains("hosts must be names, without a port"), host);
        String health = problem("api:\n  health: here\n");
        assertTrue(health.contains("host:port"), health);
    }

    @Test
    void rejectsLinkLocalAddresses() {
        for (String setting : List.of("bind: '[fe80::1]:7946'", "advertise: fe80::1%2", "join: ['[FEBF::1%2]:7946']")) {
            String problem = problem("agent:\n  " + setting + "\n");
            assertTrue(problem.contains("link-local"), problem);
        }
    }

    @Test
    void rejectsATombstoneRetentionShorterThanPartitionDetection() {
        String slow = problem(
                "swarm:\n  topology: hierarchical\ngossip:\n  tombstone: 40s\ntree:\n  vanished: 1m\n  orphan: 1m\n");
        assertTrue(slow.contains("gossip.tombstone must be at least 83800ms"), slow);
        String problem = problem("gossip:\n  tombstone: 20s\n");
        assertTrue(problem.contains("gossip.tombstone must be at least 30125ms"), problem);
    }

    @Test
    void settingEitherRetentionGivesUpTheDefaultHorizon() throws ConfigException {
        for (String unset : List.of("", "swarm: {topology: hierarchical}", ConfigTemplate.with("", Map.of()))) {
            assertEquals(
                    ConfigDuration.parse("30d").nanos(),
                    read(unset).settings().gossip().horizonNanos());
        }
        for (Config set : List.of(
                read("{gossip: {tombstone: 1h}, swarm: {topology: hierarchical}}"),
                read(ConfigTemplate.with("membership: {forget: 1d}", Map.of())),
                ConfigReader.read("", "", Map.of("MURMUR_MEMBERSHIP_FORGET", "1d")),
                ConfigReader.read(Config.DEFAULT, null, Map.of("gossip.tombstone", new Setting("--set", "1h"))))) {
            assertEquals(0, set.settings().gossip().horizonNanos());
        }
        ConfigChange reloaded = ConfigChange.of(Config.DEFAULT, read("gossip: {tombstone: 1h}"));
        assertEquals(new ConfigChange(Config.DEFAULT, List.of(), List.of("gossip.tombstone")), reloaded);
    }

    @Test
    void treeSettingsReachTheKernel() throws ConfigException {
        Config config = read("""
                swarm:
                  topology: hierarchical
                gossip:
                  interval: 100ms
                tree:
                  groupMax: 16
                  groupMin: 4
                  lease: 3s
                """);
        assertTrue(config.hierarchical());
        assertEquals(16, config.hierarchy().formation().groupMax());
        assertEquals(3_000_000_000L, config.hierarchy().election().leaseNanos());
        assertEquals(100_000_000L, config.hierarchy().intervalNanos());
        assertEquals(0, config.settings().gossip().quietRounds());
        assertEquals(
                Config.DEFAULT.gossip().quietRounds(),
                Config.DEFAULT.settings().gossip().quietRounds());
        assertEquals(HierarchySettings.lan(), Config.DEFAULT.hierarchy());
    }

    @Test
    void rejectsInvalidTreeSettingsWithTheReason() {
        assertEquals(
                "test.yaml:2:13: swarm.topology: expected flat or hierarchical, found \"round\"",
                problem("swarm:\n  topology: round\n"));
        assertEquals("test.yaml:2:3: tree: groupMax must be 4 to 128", problem("tree:\n  groupMax: 129\n"));
        assertEquals("test.yaml:2:3: tree: priority must be 0 to 100", problem("tree:\n  priority: 101\n"));
        assertEquals(
                "test.yaml:2:3: tree: an election needs a lease of two heartbeats", problem("tree:\n  lease: 1s\n"));
    }

    @Test
    void reportsAllProblemsAtOnce() {
        ConfigException all = assertThrows(
                ConfigException.class, () -> read("gossip:\n  fanot: 3\n  interval: soon\nswarms:\n  id: x\n"));
        assertEquals(3, all.problems().size(), all.getMessage());
    }

    @Test
    void reportsMalformedYamlWithItsPosition() {
        Map<String, String> positions = Map.of(
                "gossip: [1,\n", "2:1",
                "gossip:\n  fanout: 2\n\n# a comment\n\tinterval: 1s\n", "5:1",
                "gossip:\n  fanout: 2\n\n@agent: 1\n", "4:1",
                "gossip:\n    fanout: 2\n\n  interval: 1s\n", "4:3",
                "agent:\n  name: \"ada\ngossip:\n  fanout: 2\n", "2:9");
        positions.forEach(
                (text, at) -> assertTrue(problem(text).startsWith("test.yaml:" + at + ": not YAML"), problem(text)));
        assertTrue(problem("gossip:\n  fanout: 1\n  fanout: 2\n").contains("test.yaml:3"));
        assertTrue(problem("- a\n- b\n").contains("expected keys and values"));
    }

    @Test
    void aVariableOverridesTheFile() throws ConfigException {
        Map<String, String> environment = Map.of(
                "MURMUR_GOSSIP_NEWS_INTERVAL", "7ms",
                "MURMUR_AGENT_JOIN", "a:1, [::1]:2",
                "MURMUR_TRANSPORT_MTU", "1400B");
        Config config = ConfigReader.read("test.yaml", "gossip:\n  newsInterval: 9ms\n", environment);
        assertEquals(ConfigDuration.parse("7ms"), config.gossip().newsInterval());
        assertEquals(
                List.of(new HostPort("a", 1), new HostPort("::1", 2)),
                config.agent().join());
        assertEquals(1_400, config.transport().mtu().bytes());
    }

    @Test
    void aLaterFileOverridesSingleSettingsOfAnEarlierOne() throws ConfigException {
        List<ConfigReader.Document> files = List.of(
                new ConfigReader.Document("a.yaml", "{agent: {name: ada, zone: eu}, swarm: {id: one}}"),
                new ConfigReader.Document("b.yaml", "{agent: {zone: us}, swarm: }"));
        Config config = ConfigReader.read(files, Map.of(), Map.of());
        assertEquals(
                List.of("ada", "us", "one"),
                List.of(
                        config.agent().name(),
                        config.agent().zone(),
                        config.swarm().id()));
    }

    @Test
    void reportsAnInvalidVariableByName() {
        ConfigException wrong = assertThrows(
                ConfigException.class,
                () -> ConfigReader.read("test.yaml", "", Map.of("MURMUR_GOSSIP_FANOUT", "many")));
        assertEquals(
                "MURMUR_GOSSIP_FANOUT: gossip.fanout: expected a whole number, found \"many\"", wrong.getMessage());
        ConfigException range = assertThrows(
                ConfigException.class, () -> ConfigReader.read("test.yaml", "", Map.of("MURMUR_GOSSIP_FANOUT", "99")));
        String message = String.valueOf(range.getMessage());
        assertTrue(message.startsWith("MURMUR_GOSSIP_FANOUT: gossip: fanout must be"), message);
    }

    @Test
    void aSettingInTheFileMayNeedOneThatAVariableGives() throws ConfigException {
        Config config = ConfigReader.read(
                "test.yaml",
                "{store: {sync: always}, services: {metrics: true}, security: {passport: own.passport}}",
                Map.of(
                        "MURMUR_STORE_DATA_DIR", "data",
                        "MURMUR_TELEMETRY_PROMETHEUS", "127.0.0.1:9464",
                        "MURMUR_SECURITY_AUTHORITY", "authority.pub"));
        assertEquals("data", config.store().dataDir());
        assertTrue(config.services().metrics());
    }

    @Test
    void aConflictThatAVariableCausesIsNotBlamedOnTheFile() {
        ConfigException wrong = assertThrows(
                ConfigException.class,
                () -> ConfigReader.read("test.yaml", "", Map.of("MURMUR_TELEMETRY_ROLLUP", "unit")));
        assertEquals("the settings: telemetry.rollup needs swarm.topology: hierarchical", wrong.getMessage());
    }

    @Test
    void anErrorInTheFileIsNotBlamedOnAVariable() {
        ConfigException wrong = assertThrows(
                ConfigException.class,
                () -> ConfigReader.read(
                        "test.yaml", "gossip: {fanout: 99}", Map.of("MURMUR_GOSSIP_NEWS_INTERVAL", "7ms")));
        assertTrue(String.valueOf(wrong.getMessage()).startsWith("test.yaml:1:"), wrong::getMessage);
    }

    @Test
    void detectsAnUnknownVariable() {
        Map<String, String> unused = ConfigReader.unknownVariables(Map.of("MURMUR_GOSIP_FANOUT", "3", "HOME", "/"));
        assertEquals(Map.of("MURMUR_GOSIP_FANOUT", "unknown, did you mean \"MURMUR_GOSSIP_FANOUT\"?"), unused);
    }

    @Test
    void ignoresKubernetesServiceVariables() {
        Map<String, String> pod = Map.of(
                "MURMUR_SERVICE_HOST", "10.96.0.7",
                "MURMUR_SERVICE_PORT", "7946",
                "MURMUR_SERVICE_PORT_HTTP_API", "7947",
                "MURMUR_PORT", "udp://10.96.0.7:7946",
                "MURMUR_PORT_7946_UDP", "udp://10.96.0.7:7946",
                "MURMUR_PORT_7946_UDP_ADDR", "10.96.0.7",
                "MURMUR_API_PORT", "tcp://10.96.0.8:80");
        assertEquals(Map.of(), ConfigReader.unknownVariables(pod));
        Map<String, String> mistake = Map.of("MURMUR_API_PORT", "7947");
        assertEquals(mistake.keySet(), ConfigReader.unknownVariables(mistake).keySet());
    }

    @Test
    void anOptionOverridesAVariableAndIsNamedInErrors() throws ConfigException {
        Map<String, String> environment = Map.of("MURMUR_AGENT_JOIN", "a:1", "MURMUR_AGENT_NAME", "ada");
        Config config =
                ConfigReader.read("test.yaml", "", Map.of("agent.join", new Setting("--join", "b:2,c:3")), environment);
        assertEquals(
                List.of(new HostPort("b", 2), new HostPort("c", 3)),
                config.agent().join());
        assertEquals("ada", config.agent().name());
        ConfigException wrong = assertThrows(
                ConfigException.class,
                () -> ConfigReader.read(
                        "test.yaml", "", Map.of("agent.join", new Setting("--join", "localhost")), environment));
        assertEquals("--join: agent.join: expected host:port, found \"localhost\"", wrong.getMessage());
    }

    @Test
    void rejectsAliasesAndASecondDocument() throws ConfigException {
        String alias = problem("swarm:\n  id: &s production\nstore:\n  dataDir: *s\n");
        assertTrue(alias.startsWith("test.yaml:4:12: *s is an alias"), alias);
        String second = problem("swarm:\n  id: a\n---\nswarm:\n  id: b\n");
        assertTrue(second.contains("a second document"), second);
        assertEquals(Config.DEFAULT, read("---\nswarm:\n...\n"));
    }

    @Test
    void acceptsAllThreeSpellingsOfTrue() throws ConfigException {
        for (String text : List.of("true", "True", "TRUE")) {
            assertTrue(read("api:\n  exposed: " + text + "\n").api().exposed());
        }
        assertTrue(problem("api:\n  exposed: yes\n").contains("expected true or false"));
    }

    @Test
    void valuesSubstitutedIntoTheTemplateAreReadBack() throws ConfigException {
        String text = ConfigTemplate.with(
                "agent: {name: overridden}",
                Map.of("agent.name", "it's", "agent.join", "a:1,b:2", "swarm.topology", "hierarchical"));
        Config config = read(text);
        assertEquals("it's", config.agent().name());
        assertEquals(2, config.agent().join().size());
        assertTrue(config.hierarchical());
        assertEquals(ConfigReader.template(), ConfigTemplate.with("", Map.of()));
    }

    @Test
    void theTemplateKeepsEverySettingOfADocument() throws ConfigException {
        String document = """
                agent: {name: ada, zone: , tags: {role: 1.10}, join: [a:1]}
                events:
                  handlers:
                    - {on: event, name: deploy, run: [sh, -c, "echo 'a' \\"b\\" \\\\\\n\\ttrue"]}
                """;
        assertEquals(read(document), read(ConfigTemplate.with(document, Map.of())));
        assertEquals(Config.DEFAULT, read(ConfigTemplate.with(ConfigReader.template(), Map.of())));
    }

    @Test
    void sealsAreSharedUnlessSetToSingle() throws ConfigException {
        assertTrue(read(ConfigReader.template()).security().sharesSeals());
        assertFalse(read("security: {seals: single}").security().sharesSeals());
    }

    @Test
    void envelopeOneIsReadAsTwo() throws ConfigException {
        assertEquals(2, read("security: {envelopeMin: 1}").security().envelopeMin());
    }

    @Test
    void keysAreNotPrinted() throws ConfigException {
        Config config = read("security:\n  keys: [c2VjcmV0]\n");
        assertTrue(!config.toString().contains("c2VjcmV0"));
    }

    private static Config read(String document) throws ConfigException {
        return ConfigReader.read("test.yaml", document, Map.of());
    }

    private static String problem(String document) {
        return String.valueOf(
                assertThrows(ConfigException.class, () -> read(document)).getMessage());
    }

    @Test
    void rejectsAnEndpointTogetherWithADeclarativeConfiguration() {
        String both = "telemetry: {configuration: otel.yaml, endpoint: 'http://127.0.0.1:4318'}";
        ConfigException error = assertThrows(ConfigException.class, () -> read(both));
        assertTrue(
                String.valueOf(error.getMessage()).contains("endpoint and prometheus must be empty"),
                error.getMessage());
    }
}

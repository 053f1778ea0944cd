package io.murmur.sidecar.dns;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.config.ServiceSpec;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.service.Services;
import io.murmur.sidecar.testing.Eventually;
import io.murmur.sidecar.testing.Program;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Services and members as names of DNS, asked for by sockets and by the resolver {@code dig}. */
@Timeout(60)
class DnsServerIT {
    private static final int A = 1;
    private static final int NS = 2;
    private static final int SOA = 6;
    private static final int AAAA = 28;
    private static final int SRV = 33;
    private static final int AXFR = 252;
    private static final int SERVFAIL = 2;
    private static final int REFUSED = 5;
    private static final int NXDOMAIN = 3;

    /** So many that their addresses do not fit into a datagram. */
    private static final int MANY = 60;

    private static Sidecar sidecar = start();
    private static InetSocketAddress server = server();

    private static Sidecar start() {
        StringBuilder text = new StringBuilder("""
                agent: {name: Ada.example, bind: "127.0.0.1:0"}
                api: {enabled: false}
                dns: {bind: "127.0.0.1:0", ttl: 5s}
                services:
                  register:
                    - {name: web, port: 8080}
                    - {name: web, id: six, address: "::1", port: 8081}
                    - {name: sick, port: 1, check: {command: [/bin/false]}}
                """);
        for (int i = 1; i <= MANY; i++) {
            text.append("    - {name: many, id: n%d, address: 127.0.1.%d, port: 1}\n".formatted(i, i));
        }
        try {
            Config config = ConfigReader.read("test", text.toString(), Map.of());
            Keyring keyring = Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom())));
            return Sidecar.start(config, keyring, "test", List.of());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static InetSocketAddress server() {
        DnsServer dns = sidecar.dns();
        assertNotNull(dns);
        return dns.bound();
    }

    /** Blocks until the agent's own entries are told, which the last one of the configuration shows. */
    @BeforeAll
    static void awaitServices() throws Exception {
        Eventually.until(() -> ask("sick.service.murmur", A).code() == 0
                && askByConnection("many.service.murmur", A).answers() == MANY);
    }

    @AfterAll
    static void stop() {
        sidecar.close();
    }

    /** The head of an answer. */
    private record Head(int flags, int answers, int authorities, int bytes) {
        int code() {
            return flags & 0xF;
        }

        boolean truncated() {
            return (flags & 0x200) != 0;
        }
    }

    private static byte[] question(String name, int type) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {1, 2, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        for (String label : name.split("\\.", -1)) {
            out.write(label.length());
            out.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        out.writeBytes(new byte[] {0, 0, (byte) type, 0, 1});
        return out.toByteArray();
    }

    private static Head head(byte[] answer, int length) {
        ByteBuffer in = ByteBuffer.wrap(answer, 0, length);
        assertEquals(0x0102, in.getShort());
        int flags = in.getShort() & 0xFFFF;
        assertEquals(1, in.getShort());
        return new Head(flags, in.getShort(), in.getShort(), length);
    }

    private static Head ask(String name, int type) throws IOException {
        byte[] answer = exchange(server, question(name, type));
        return head(answer, answer.length);
    }

    private static byte[] exchange(InetSocketAddress at, byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, at.getAddress())) {
            socket.setSoTimeout(10_000);
            socket.send(new DatagramPacket(query, query.length, at));
            DatagramPacket answer = new DatagramPacket(new byte[4_096], 4_096);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    /** Sends a query in hexadecimal digits, and returns the response in them. */
    private static String exchange(String query) throws IOException {
        return HexFormat.of().formatHex(exchange(server, HexFormat.of().parseHex(query.replace(" ", ""))));
    }

    private static Head askByConnection(String name, int type) throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            byte[] question = question(name, type);
            byte[] framed = ByteBuffer.allocate(2 + question.length)
                    .putShort((short) question.length)
                    .put(question)
                    .array();
            socket.getOutputStream().write(framed);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return head(answer, answer.length);
        }
    }

    @Test
    void namesHaveTheRecordsOfTheirKind() throws IOException {
        assertEquals(1, ask("web.service.murmur", A).answers());
        assertEquals(1, ask("WEB.Service.Murmur", AAAA).answers());
        assertEquals(2, ask("web.service.murmur", SRV).answers());
        assertEquals(2, ask("_web._tcp.service.murmur", SRV).answers());
        assertEquals(1, ask("ada.example.member.murmur", A).answers());
        assertEquals(1, ask("7f000001.addr.murmur", A).answers());
        assertEquals(1, ask("murmur", SOA).answers());
    }

    @Test
    void whatIsNotThereIsSaidWithAnAuthority() throws IOException {
        assertEquals(new Head(0x8503, 0, 1, ask("nobody.member.murmur", A).bytes()), ask("nobody.member.murmur", A));
        for (String name : List.of("no.service.murmur", "x.addr.murmur", "else.murmur")) {
            Head head = ask(name, A);
            assertEquals(NXDOMAIN, head.code(), name);
            assertEquals(1, head.authorities(), name);
        }
        for (String name : List.of(
                "example.member.murmur",
                "sick.service.murmur",
                "_tcp.service.murmur",
                "_udp.service.murmur",
                "service.murmur",
                "murmur")) {
            Head head = ask(name, A);
            assertEquals(0, head.code(), name);
            assertEquals(0, head.answers(), name);
            assertEquals(1, head.authorities(), name);
        }
    }

    @Test
    void theNextAnswerShowsAChange() throws Exception {
        Services services = sidecar.services();
        services.register(ServiceSpec.read("db", "{port: 1}")).join();
        assertEquals(1, ask("db.service.murmur", A).answers());

        services.register(ServiceSpec.read("db", "{port: 1, address: '::1'}")).join();
        assertEquals(0, ask("db.service.murmur", A).answers());

        Objects.requireNonNull(services.deregister("db")).join();
        assertEquals(NXDOMAIN, ask("db.service.murmur", AAAA).code());
    }

    @Test
    void otherZonesAreRefused() throws IOException {
        assertEquals(REFUSED, ask("localhost", A).code());
        assertEquals(REFUSED, ask("notmurmur", A).code());
    }

    @Test
    void aLongAnswerIsCutAndWholeByConnection() throws IOException {
        Head cut = ask("many.service.murmur", A);
        assertTrue(cut.truncated());
        assertTrue(cut.bytes() <= 512 && cut.answers() == 29, cut.toString());
        Head whole = askByConnection("many.service.murmur", A);
        assertEquals(MANY, whole.answers());
        assertTrue(!whole.truncated());
    }

    @Test
    void anAskerThatDoesNotReadIsServedOnlyAsFarAsItsSocketTakes() throws Exception {
        int questions = 20_000;
        byte[] question = question("many.service.murmur", A);
        ByteBuffer all = ByteBuffer.allocate(questions * (2 + question.length));
        while (all.hasRemaining()) {
            all.putShort((short) question.length).put(question);
        }
        long before = found();
        try (Socket socket = new Socket();
                ExecutorService sender = Executors.newSingleThreadExecutor()) {
            socket.setReceiveBufferSize(64 << 10);
            socket.connect(server);
            var _ = sender.submit(() -> {
                socket.getOutputStream().write(all.array());
                return all;
            });
            // One thread serves both sockets, so each of these gives the connection a turn.
            for (int turn = 0; turn < 200; turn++) {
                assertEquals(REFUSED, ask("localhost", A).code());
            }
            long unread = found() - before;

            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < questions; i++) {
                byte[] answer = in.readNBytes(in.readUnsignedShort());
                assertEquals(MANY, head(answer, answer.length).answers());
            }
            assertTrue(unread < questions, "all answers waited in the agent's memory");
        }
    }

    private static long found() {
        return Objects.requireNonNull(sidecar.dns()).answers().getOrDefault(DnsOutcome.FOUND, 0L);
    }

    @Test
    void nonsenseIsNoEndOfTheServer() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, server.getAddress())) {
            for (int length : new int[] {0, 3, 12, 40}) {
                socket.send(new DatagramPacket(new byte[length], length, server));
            }
        }
        assertEquals(1, ask("web.service.murmur", A).answers());
    }

    @Test
    void aQuestionIsRepeatedByteForByte() throws IOException {
        for (char odd : new char[] {'.', 0xFC, 0}) {
            byte[] query = question("adaXexample.member.murmur", A);
            query[16] = (byte) odd;

            byte[] answer = exchange(server, query);

            assertEquals(NXDOMAIN, head(answer, answer.length).code());
            assertArrayEquals(
                    Arrays.copyOfRange(query, 12, query.length), Arrays.copyOfRange(answer, 12, query.length));
        }
    }

    @Test
    void aMalformedQueryGetsAnErrorWithAnOptRecordIfItHadOne() throws IOException {
        String question = "066d75726d757200 0001 0001";
        String opt = "00002904d0000000000000";

        assertEquals("010281010000000000000000", exchange("0102 0100 0001 0000 0000 0000 066d7572"));
        assertEquals("010281010000000000000000", exchange("0102 0100 0001 0000 0000 0000 c00c 0001 0001"));
        assertEquals(
                "010281010000000000000001" + opt, exchange("0102 0100 0001 0000 0000 0002" + question + opt + opt));
        assertEquals("010281010000000000000001" + opt, exchange("0102 0100 0000 0000 0000 0001" + opt));
        assertEquals("010290040000000000000001" + opt, exchange("0102 1000 0000 0000 0000 0001" + opt), "NOTIMP");
    }

    @Test
    void theZoneHasANameServerAndIsNotTransferred() throws IOException {
        assertEquals(1, ask("murmur", NS).answers());
        assertEquals(1, ask("ns.murmur", A).answers());
        assertEquals(REFUSED, askByConnection("murmur", AXFR).code());
    }

    @Test
    void anAgentThatHasNotJoinedDeniesNothing() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, server.getAddress());
                Sidecar joining = Sidecar.start(
                        ConfigReader.read("test", """
                                agent: {bind: "127.0.0.1:0", join: ["127.0.0.1:%d"]}
                                api: {bind: "127.0.0.1:0"}
                                dns: {bind: "127.0.0.1:0"}
                                """.formatted(silent.getLocalPort()), Map.of()),
                        Keyring.of("murmur", List.of(Keyring.generate(new SecureRandom()))),
                        "test",
                        List.of())) {
            byte[] answer = exchange(Objects.requireNonNull(joining.dns()).bound(), question("web.service.murmur", A));
            URI targets = URI.create("http://127.0.0.1:%d/v1/targets"
                    .formatted(Objects.requireNonNull(joining.api()).bound().getPort()));

            assertEquals(SERVFAIL, head(answer, answer.length).code());
            assertEquals(503, ((HttpURLConnection) targets.toURL().openConnection()).getResponseCode());
        }
    }

    // --- a real resolver --------------------------------------------------------------------------------------------

    private static String dig(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Program.onThePath("dig"), "-b", "127.0.0.1", "@127.0.0.1", "-p", Integer.toString(server.getPort())));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    @Test
    void digUnderstandsEveryAnswer() throws Exception {
        assertEquals("127.0.0.1\n", dig("+short", "web.service.murmur"));
        assertEquals("::1\n", dig("+short", "AAAA", "web.service.murmur"));
        List<String> places =
                dig("+short", "SRV", "web.service.murmur").lines().sorted().toList();
        assertEquals(2, places.size());
        assertTrue(places.stream().allMatch(place -> place.startsWith("1 1 ")), "equally near: " + places);
        assertTrue(String.join(",", places).contains("8080 7f000001.addr.murmur."), places.toString());
        assertEquals(MANY, dig("+short", "many.service.murmur").lines().count()); // it comes again by a connection
        String whole = dig("+norecurse", "web.service.murmur");
        assertTrue(whole.contains("status: NOERROR") && whole.contains("EDNS: version: 0"), whole);
        assertTrue(whole.contains("\t5\tIN\tA\t127.0.0.1"), whole);
        assertTrue(!whole.contains("WARNING"), whole);
        assertTrue(dig("+edns=1", "+noednsneg", "web.service.murmur").contains("BADVERS"));
    }
}

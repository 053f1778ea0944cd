package io.murmur.sidecar.feature.dns;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ServiceSpec;
import io.murmur.protocol.testing.Eventually;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The DNS interface, queried over raw sockets and with {@code dig}. */
@Timeout(60)
class DnsServerIT {
    private static final int A = 1;
    private static final int NS = 2;
    private static final int SOA = 6;
    private static final int AAAA = 28;
    private static final int SRV = 33;
    private static final int AXFR = 252;
    private static final int REFUSED = 5;
    private static final int NXDOMAIN = 3;

    /** Enough addresses to overflow a datagram. */
    private static final int MANY = 60;

    private static final TestSwarm SWARM = new TestSwarm();
    private static Sidecar sidecar = start();
    private static InetSocketAddress server = server();

    private static Sidecar start() {
        StringBuilder text = new StringBuilder("""
                agent: {name: Ada.example}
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
        return SWARM.start(text.toString());
    }

    private static InetSocketAddress server() {
        DnsServer dns = sidecar.dns();
        assertNotNull(dns);
        return dns.bound();
    }

    /** Blocks until the configured services are published. */
    @BeforeAll
    static void awaitServices() throws Exception {
        Eventually.until(() -> query("sick.service.murmur", A).code() == 0
                && queryOverTcp("many.service.murmur", A).answers() == MANY);
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    /** The header of a response, and its length. */
    private record Header(int flags, int answers, int authorities, int bytes) {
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

    private static Header header(byte[] response, int length) {
        ByteBuffer in = ByteBuffer.wrap(response, 0, length);
        assertEquals(0x0102, in.getShort());
        int flags = in.getShort() & 0xFFFF;
        assertEquals(1, in.getShort());
        return new Header(flags, in.getShort(), in.getShort(), length);
    }

    private static Header query(String name, int type) throws IOException {
        byte[] response = exchange(server, question(name, type));
        return header(response, response.length);
    }

    private static byte[] exchange(InetSocketAddress at, byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, at.getAddress())) {
            socket.setSoTimeout(10_000);
            socket.send(new DatagramPacket(query, query.length, at));
            DatagramPacket response = new DatagramPacket(new byte[4_096], 4_096);
            socket.receive(response);
            return Arrays.copyOf(response.getData(), response.getLength());
        }
    }

    /** Sends a query in hexadecimal digits, and returns the response in them. */
    private static String exchange(String query) throws IOException {
        return HexFormat.of().formatHex(exchange(server, HexFormat.of().parseHex(query.replace(" ", ""))));
    }

    private static Header queryOverTcp(String name, int type) throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            byte[] question = question(name, type);
            byte[] framed = ByteBuffer.allocate(2 + question.length)
                    .putShort((short) question.length)
                    .put(question)
                    .array();
            socket.getOutputStream().write(framed);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] response = new byte[in.readUnsignedShort()];
            in.readFully(response);
            return header(response, response.length);
        }
    }

    @Test
    void resolvesServicesMembersAndAddresses() throws IOException {
        assertEquals(1, query("web.service.murmur", A).answers());
        assertEquals(1, query("WEB.Service.Murmur", AAAA).answers());
        assertEquals(2, query("web.service.murmur", SRV).answers());
        assertEquals(2, query("_web._tcp.service.murmur", SRV).answers());
        assertEquals(1, query("ada.example.member.murmur", A).answers());
        assertEquals(1, query("7f000001.addr.murmur", A).answers());
        assertEquals(1, query("murmur", SOA).answers());
    }

    @Test
    void negativeResponsesCarryAnSoaRecord() throws IOException {
        assertEquals(
                new Header(0x8503, 0, 1, query("nobody.member.murmur", A).bytes()), query("nobody.member.murmur", A));
        for (String name : List.of("no.service.murmur", "x.addr.murmur", "else.murmur")) {
            Header header = query(name, A);
            assertEquals(NXDOMAIN, header.code(), name);
            assertEquals(1, header.authorities(), name);
        }
        for (String name : List.of(
                "example.member.murmur",
                "sick.service.murmur",
                "_tcp.service.murmur",
                "_udp.service.murmur",
                "service.murmur",
                "murmur")) {
            Header header = query(name, A);
            assertEquals(0, header.code(), name);
            assertEquals(0, header.answers(), name);
            assertEquals(1, header.authorities(), name);
        }
    }

    @Test
    void theNextResponseReflectsAChange() throws Exception {
        Registrations services = sidecar.registrations();
        services.register(ServiceSpec.read("db", "{port: 1}")).join();
        assertEquals(1, query("db.service.murmur", A).answers());

        services.register(ServiceSpec.read("db", "{port: 1, address: '::1'}")).join();
        assertEquals(0, query("db.service.murmur", A).answers());

        Objects.requireNonNull(services.deregister("db")).join();
        assertEquals(NXDOMAIN, query("db.service.murmur", AAAA).code());
    }

    @Test
    void otherZonesAreRefused() throws IOException {
        assertEquals(REFUSED, query("localhost", A).code());
        assertEquals(REFUSED, query("notmurmur", A).code());
    }

    @Test
    void aLargeResponseIsTruncatedOverUdpAndCompleteOverTcp() throws IOException {
        Header cut = query("many.service.murmur", A);
        assertTrue(cut.truncated());
        assertTrue(cut.bytes() <= 512 && cut.answers() == 29, cut.toString());
        Header whole = queryOverTcp("many.service.murmur", A);
        assertEquals(MANY, whole.answers());
        assertTrue(!whole.truncated());
    }

    @Test
    @Tag("slow")
    void appliesBackpressureToAClientThatDoesNotRead() throws Exception {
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
                assertEquals(REFUSED, query("localhost", A).code());
            }
            long unread = found() - before;

            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < questions; i++) {
                byte[] response = in.readNBytes(in.readUnsignedShort());
                assertEquals(MANY, header(response, response.length).answers());
            }
            assertTrue(unread < questions, "all responses waited in the agent's memory");
        }
    }

    private static long found() {
        return Objects.requireNonNull(sidecar.dns()).answers().getOrDefault(DnsOutcome.FOUND, 0L);
    }

    @Test
    void survivesMalformedDatagrams() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, server.getAddress())) {
            for (int length : new int[] {0, 3, 12, 40}) {
                socket.send(new DatagramPacket(new byte[length], length, server));
            }
        }
        assertEquals(1, query("web.service.murmur", A).answers());
    }

    @Test
    void echoesTheQuestionByteForByte() throws IOException {
        for (char odd : new char[] {'.', 0xFC, 0}) {
            byte[] query = question("adaXexample.member.murmur", A);
            query[16] = (byte) odd;

            byte[] response = exchange(server, query);

            assertEquals(NXDOMAIN, header(response, response.length).code());
            assertArrayEquals(
                    Arrays.copyOfRange(query, 12, query.length), Arrays.copyOfRange(response, 12, query.length));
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
        assertEquals(1, query("murmur", NS).answers());
        assertEquals(1, query("ns.murmur", A).answers());
        assertEquals(REFUSED, queryOverTcp("murmur", AXFR).code());
    }

    // --- a real resolver --------------------------------------------------------------------------------------------

    private static String dig(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Program.onThePath("dig"), "-b", "127.0.0.1", "@127.0.0.1", "-p", Integer.toString(server.getPort())));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Test
    void digParsesEveryResponse() throws Exception {
        assertEquals("127.0.0.1\n", dig("+short", "web.service.murmur"));
        assertEquals("::1\n", dig("+short", "AAAA", "web.service.murmur"));
        List<String> places =
                dig("+short", "SRV", "web.service.murmur").lines().sorted().toList();
        assertEquals(2, places.size());
        assertTrue(places.stream().allMatch(place -> place.startsWith("1 1 ")), "equally near: " + places);
        assertTrue(String.join(",", places).contains("8080 7f000001.addr.murmur."), places.toString());
        assertEquals(MANY, dig("+short", "many.service.murmur").lines().count()); // dig retries over TCP
        String whole = dig("+norecurse", "web.service.murmur");
        assertTrue(whole.contains("status: NOERROR") && whole.contains("EDNS: version: 0"), whole);
        assertTrue(whole.contains("\t5\tIN\tA\t127.0.0.1"), whole);
        assertTrue(!whole.contains("WARNING"), whole);
        assertTrue(dig("+edns=1", "+noednsneg", "web.service.murmur").contains("BADVERS"));
    }
}

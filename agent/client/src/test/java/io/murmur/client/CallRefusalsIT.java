package io.murmur.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.common.Value;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Frames that a healthy agent does not send on demand, from a stub server in a fixed order. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallRefusalsIT {
    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final MurmurClient client = MurmurClient.at("127.0.0.1:" + server.getLocalPort());

    /** The agent's end of the next channel. */
    private final class Channel implements AutoCloseable {
        private final Socket socket = server.accept();
        private final DataInputStream in = new DataInputStream(socket.getInputStream());
        private final DataOutputStream out = new DataOutputStream(socket.getOutputStream());

        Channel() throws IOException {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            out.writeBytes("HTTP/1.1 101 Switching Protocols\r\n\r\n");
            send(CallChannel.READY, 0, "", "0");
        }

        Frame read() throws IOException {
            int left = in.readInt() - 10;
            int kind = in.readByte();
            long id = in.readLong();
            List<String> texts = new ArrayList<>();
            for (int count = in.readByte(); count > 0; count--) {
                texts.add(in.readUTF());
                left -= 2 + texts.getLast().length();
            }
            return new Frame(kind, id, texts, in.readNBytes(left));
        }

        void send(int kind, long id, String body, String... texts) throws IOException {
            out.writeInt(10 + 2 * texts.length + String.join("", texts).length() + body.length());
            out.writeByte(kind);
            out.writeLong(id);
            out.writeByte(texts.length);
            for (String text : texts) {
                out.writeUTF(text);
            }
            out.writeBytes(body);
        }

        void echo(Frame call) throws IOException {
            send(CallChannel.RESPONSE, call.id(), new String(call.body(), UTF_8), "id", "name");
        }

        void refuseNext(int status, String kind) throws IOException {
            String problem = "{\"type\":\"urn:murmur:problem:%s\",\"status\":%d}".formatted(kind, status);
            send(CallChannel.FAILURE, read().id(), problem);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    CallRefusalsIT() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private static <T> FutureTask<T> inBackground(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        Thread.ofVirtual().start(future);
        return future;
    }

    private static FutureTask<String> call(MurmurClient caller, String body) {
        return inBackground(() -> caller.calls().call("s", body).body().text());
    }

    @Test
    void aCallMovesFromALeavingChannelWhichClosesAfterItsLastCall() throws Exception {
        FutureTask<String> early = call(client, "early");
        try (Channel old = new Channel()) {
            Frame running = old.read();
            FutureTask<List<String>> late = inBackground(
                    () -> client.calls().stream("s", "").map(Value::text).toList());
            old.refuseNext(503, "leaving");
            try (Channel next = new Channel()) {
                Frame moved = next.read();
                next.send(CallChannel.PART, moved.id(), "part");
                next.echo(moved);
                assertEquals(List.of("part"), late.get());
            }
            old.echo(running);
            assertEquals("early", early.get());
            assertEquals(-1, old.in.read());
        }
    }

    @Test
    void aCallIsRetriedWhileItsJobHasNoGateway() throws Exception {
        FutureTask<String> retried = call(client, "again");
        try (Socket refused = server.accept()) {
            String problem = "{\"type\":\"urn:murmur:problem:no-gateway\",\"status\":503}";
            refused.getOutputStream()
                    .write(("HTTP/1.1 503 \r\nContent-Length: " + problem.length() + "\r\n\r\n" + problem)
                            .getBytes(UTF_8));
            try (Channel channel = new Channel()) {
                channel.echo(channel.read());
                assertEquals("again", retried.get());
            }
        }
    }

    @Test
    void aCallAtItsTeamsLimitIsRetriedUnlessRetriesAreOff() throws Exception {
        FutureTask<String> retried = call(client, "again");
        try (Channel channel = new Channel()) {
            channel.refuseNext(429, "team-limit");
            channel.echo(channel.read());
            assertEquals("again", retried.get());

            FutureTask<String> once = call(client.withRetries(0), "once");
            channel.refuseNext(429, "team-limit");
            MurmurException refusal = assertInstanceOf(
                    MurmurException.class,
                    assertThrows(ExecutionException.class, once::get).getCause());
            assertEquals("team-limit", refusal.kind());
            assertFalse(refusal.mayHaveBeenApplied());
        }
    }

    @Test
    void aWorkerReturnsWhenItsChannelEndsAndReadsCallsWithAndWithoutATeam() throws Exception {
        FutureTask<CallWorker> worker = inBackground(() -> client.calls()
                .serve(
                        "s",
                        Map.of(),
                        1,
                        call -> Value.of(
                                String.join("|", call.team(), call.job(), call.tracestate(), call.baggage()))));
        try (Channel old = new Channel()) {
            old.send(CallChannel.CALL, 1, "", "id", "name", "true", "60000", "", "0");
            assertEquals("|||", new String(old.read().body(), UTF_8));
        }
        try (Channel next = new Channel()) {
            next.send(CallChannel.CALL, 2, "", "t/j", "t/j", "true", "60000", "", "0", "t", "j", "a=b", "c=d");
            assertEquals("t|j|a=b|c=d", new String(next.read().body(), UTF_8));
            server.close();
            worker.get().close();
        }
    }
}

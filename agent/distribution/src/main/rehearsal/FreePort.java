import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Prints the first free port from the given one on. Unlike an ephemeral port, the system gives it to no other socket. */
final class FreePort {
    private FreePort() {}

    static void main(String[] words) throws IOException {
        for (int port = Integer.parseInt(words[0]); ; port++) {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                System.out.println(socket.getLocalPort());
                return;
            } catch (BindException _) {
                // in use
            }
        }
    }
}

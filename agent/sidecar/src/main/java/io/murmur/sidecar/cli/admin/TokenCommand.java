package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.TextFile;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.access.Tokens;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "token",
        description = {
            "Make a token for the API of agents, and print it once.",
            "The file gets a line with its hash. Agents that have the file as api.tokens take the token within seconds."
        })
public final class TokenCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "NAME", description = "The owner of the token, such as ada or billing.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "ROLE", description = "What it may do: read, write or admin.")
    private String role = "";

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The agents' file with tokens (default: murmur.tokens, here).")
    private Path file = Path.of("murmur.tokens");

    @Override
    public Integer call() {
        if (!Tokens.isName(name)) {
            throw new Failure(Failure.MISUSE, "a name has up to 64 letters, digits, and any of . _ @ -");
        }
        String token = Tokens.make(new SecureRandom());
        add(Tokens.line(name, role(), token));
        spec.commandLine().getErr().println("murmur: keep this token, it is not shown again; its hash is in " + file);
        spec.commandLine().getOut().println(token);
        return 0;
    }

    private AccessRole role() {
        try {
            return AccessRole.parse(role);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, "a role is read, write or admin, and not " + role);
        }
    }

    /** Adds a line, unless the file has anything but tokens in it. */
    private void add(String line) {
        try {
            if (Files.notExists(file)) {
                Files.createFile(file, forOwner());
            }
            var _ = Tokens.read(file);
            byte[] content = Files.readAllBytes(file);
            String before = TextFile.decode(content);
            String end = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
            Files.writeString(file, end + line + "\n", TextFile.charset(content), StandardOpenOption.APPEND);
        } catch (FileSystemException e) {
            throw new Failure(Failure.MISUSE, "cannot write " + file + ": " + OutFile.reason(e));
        } catch (IOException e) {
            throw new Failure(Failure.MISUSE, String.valueOf(e.getMessage()));
        }
    }

    /** Agents refuse a file that others may write, whatever the user's mask is. */
    private FileAttribute<?>[] forOwner() {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----"))
                }
                : new FileAttribute<?>[0];
    }
}

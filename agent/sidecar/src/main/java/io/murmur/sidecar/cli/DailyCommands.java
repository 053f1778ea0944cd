package io.murmur.sidecar.cli;

import io.murmur.config.Setting;
import io.murmur.sidecar.cli.admin.AgentCommand;
import io.murmur.sidecar.cli.admin.HeadStart;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Output;
import io.murmur.sidecar.http.Documents;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commands that people type all day, and the one that starts with every workload. Picocli needs longer to describe a
 * command than these take to run. So they read the usual words themselves, and leave all others to it.
 */
final class DailyCommands {
    private final Output out;
    private final PrintWriter err;

    DailyCommands(Output out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    /** Runs a command line and returns its exit code; null, and nothing is done, if it is for picocli. */
    @Nullable
    Integer run(String... line) throws IOException, InterruptedException {
        return switch (line.length == 0 ? "" : line[0]) {
            case "get" -> get(UsualWords.of(line, Set.of("--raw"), Set.of("--api")));
            case "put" -> put(UsualWords.of(line, Set.of(), Set.of("--api")));
            case "agent" -> agent(UsualWords.of(line, Set.of("--dev-key"), AgentCommand.VALUED));
            default -> null;
        };
    }

    private @Nullable Integer get(@Nullable UsualWords words) {
        if (words == null || words.operands().size() != 1) {
            return null;
        }
        byte[] value = client(words).bytes(Client.entry(words.operands().getFirst()));
        if (words.has("--raw")) {
            out.printRaw(value);
        } else {
            out.printValue(value);
        }
        return 0;
    }

    private @Nullable Integer put(@Nullable UsualWords words) {
        if (words == null || words.operands().size() != 2) {
            return null;
        }
        String key = words.operands().getFirst();
        byte[] value = words.operands().getLast().getBytes(StandardCharsets.UTF_8);
        String version = client(words).put(Client.entry(key), value);
        out.println(Documents.forPeople(key.getBytes(StandardCharsets.UTF_8)) + " written, version " + version);
        return 0;
    }

    private static Client client(UsualWords words) {
        String api = words.get("--api", "");
        Map<String, String> environment = System.getenv();
        return new Client(
                api.isEmpty() ? ApiCommand.address(environment) : api,
                ApiCommand.token(environment),
                ApiCommand.authorities(environment));
    }

    private @Nullable Integer agent(@Nullable UsualWords words) throws IOException, InterruptedException {
        if (words == null || !words.operands().isEmpty()) {
            return null;
        }
        HeadStart.begin();
        Map<String, Setting> options = new HashMap<>();
        AgentCommand.SETTINGS.forEach((option, path) -> {
            if (words.has(option)) {
                options.put(path, new Setting(option, words.get(option, "")));
            }
        });
        String file = words.get("--config", words.get("-c", ""));
        AgentCommand.start(out, err, file.isEmpty() ? null : Path.of(file), options, words.has("--dev-key"));
        return 0;
    }
}

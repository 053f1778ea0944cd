package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.trust.authority.RollRequest;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the requests for a roll from files, directories and standard input. A file may contain any number of them. */
final class RollRequests {
    private static final String SUFFIX = ".roll-request";
    private static final String END = "-----END MURMUR ";

    /** Far more than one request and the text around it. */
    private static final int BLOCK_CHARS_MAX = 1 << 16;

    private final List<RollRequest> all = new ArrayList<>();

    private RollRequests() {}

    static List<RollRequest> read(List<String> sources) {
        RollRequests requests = new RollRequests();
        for (String source : sources) {
            if (Files.isDirectory(Path.of(source))) {
                requests.directory(Path.of(source));
            } else {
                requests.file(new InputFile(source));
            }
        }
        return requests.all;
    }

    private void directory(Path directory) {
        List<String> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.map(Path::toString)
                    .filter(name -> name.endsWith(SUFFIX))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + directory + ": " + InputFile.reason(e));
        }
        if (files.isEmpty()) {
            throw Failure.misuse(directory + " contains no file *" + SUFFIX);
        }
        files.forEach(name -> file(new InputFile(name)));
    }

    private void file(InputFile file) {
        try (InputStream in = file.name().equals("-") ? System.in : Files.newInputStream(Path.of(file.name()))) {
            blocks(new BufferedReader(new InputStreamReader(in, StandardCharsets.ISO_8859_1)), file);
        } catch (IOException e) {
            throw Failure.misuse("cannot read " + file + ": " + InputFile.reason(e));
        }
    }

    /** An empty or truncated file is an error: skipping it would leave an agent off the roll. */
    private void blocks(BufferedReader lines, InputFile file) throws IOException {
        int number = 1;
        StringBuilder block = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String text = line.replace("\0", ""); // UTF-16
            block.append(text).append('\n');
            if (text.contains(END) || block.length() > BLOCK_CHARS_MAX) {
                parse(block, file, number++);
                block.setLength(0);
            }
        }
        if (number == 1 || !block.toString().isBlank()) {
            parse(block, file, number);
        }
    }

    private void parse(CharSequence block, InputFile file, int number) {
        try {
            all.add(SwarmFile.ROLL_REQUEST.parse(block.toString()));
        } catch (SwarmFileException e) {
            throw Failure.misuse(file + ", request " + number + ": " + e.getMessage());
        }
    }
}

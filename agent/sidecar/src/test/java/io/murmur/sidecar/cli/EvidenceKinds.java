package io.murmur.sidecar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerProofDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SignedFiles;
import io.murmur.sidecar.trust.authority.SwarmFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** A genuine sample of each kind of evidence, with the command that verifies it. */
final class EvidenceKinds {
    static final String HOSTILE = "100\n" + Alterations.FORGED_LINE + "\r\033[2J";

    /**
     * One kind.
     *
     * @param command reads the evidence from the word FILE, or else gets it as an agent's response
     * @param unverified the fields that may differ in JSON output; the command must name them
     * @param stillTrue matches the names of alterations that give another true statement
     */
    record Kind(String name, String command, Bytes evidence, List<String> unverified, String stillTrue) {
        Kind(String name, String command, byte[] evidence) {
            this(name, command, Bytes.of(evidence), List.of(), "");
        }

        byte[] bytes() {
            return evidence.toArray();
        }

        Kind marking(List<String> fields) {
            return new Kind(name, command, evidence, fields, stillTrue);
        }

        Kind except(String alterations) {
            return new Kind(name, command, evidence, unverified, alterations);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final Path folder;
    private final Sidecar agent;

    private EvidenceKinds(Path folder, Sidecar agent) {
        this.folder = folder;
        this.agent = agent;
    }

    static List<Kind> all(Path folder) throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar ada = swarm.start(
                    "{agent: {name: ada}, ledger: {bind: '127.0.0.1:%d', founders: [ada], replicas: 1}, store: {dataDir: '%s'}}"
                            .formatted(Ports.free(), folder.resolve("ada")));
            // Two agents write before they meet, so that the field has concurrent values.
            Sidecar ben = swarm.start("{agent: {join: []}}");
            write(ada, 3);
            write(ben, 4);
            swarm.start("{agent: {join: ['%s', '%s']}}".formatted(TestSwarm.address(ada), TestSwarm.address(ben)));
            swarm.awaitMembers();
            swarm.awaitConvergence();
            EvidenceKinds kinds = new EvidenceKinds(folder, ada);
            return Stream.of(kinds.keys(), kinds.merging(), kinds.aggregates(), kinds.ledger(), kinds.voting())
                    .flatMap(List::stream)
                    .toList();
        }
    }

    private static void write(Sidecar agent, int number) {
        Stream.of(
                        "counter add jobs ",
                        "max raise high ",
                        "min lower low ",
                        "report disk ",
                        "report queue ",
                        "set add blocked e",
                        "set add other " + HOSTILE.replace(' ', '+'),
                        "map put owners f " + HOSTILE.replace(' ', '+'))
                .map(line -> Stream.of((line + number).split(" ")).map(word -> word.replace('+', ' ')))
                .forEach(words -> CommandRun.soon(agent, words.toArray(String[]::new)));
    }

    private byte[] get(String path) throws Exception {
        return Eventually.read(() -> Requests.to(agent).get("/v1/" + path), response -> response.statusCode() == 200)
                .body()
                .getBytes(UTF_8);
    }

    private List<Kind> keys() throws Exception {
        CommandRun.soon(agent, "put", "balance", HOSTILE);
        byte[] present = get("proofs/balance");
        byte[] absent = get("proofs/none?under=swarm");
        String root = " --root=" + Json.read(present, ProofDocument.class).root();
        String swarmRoot = " --root=" + Json.read(absent, ProofDocument.class).root();
        return List.of(
                new Kind("key", "proof balance" + root, present).marking(List.of("ended")),
                new Kind("absent key", "proof none --under=swarm" + swarmRoot, absent),
                new Kind("saved key", "verify FILE --key=balance" + root, present),
                new Kind("saved absent key", "verify FILE --key=none" + swarmRoot, absent),
                new Kind(
                        "signed key",
                        "verify FILE --max-age=1d --signer="
                                + agent.node().writer().hex(),
                        CommandRun.soon(agent, "proof", "balance", "--signers=3")
                                .getBytes(UTF_8)));
    }

    private List<Kind> merging() throws Exception {
        List<String> page = List.of("size", "next");
        return List.of(
                new Kind("counter", "counter get jobs --verify", get("counters/jobs?proof=true"))
                        .except("move /proofs/0"), // parts have no order
                new Kind("absent counter", "counter get none --verify", get("counters/none?proof=true")),
                new Kind("maximum", "max get high --verify", get("maxima/high?proof=true")),
                new Kind("minimum", "min get low --verify", get("minima/low?proof=true")),
                new Kind("element", "set contains blocked e3 --verify", get("sets/blocked/elements/e3?proof=true")),
                new Kind("page", "set list blocked --after=e3 --verify", get("sets/blocked?after=e3&proof=true"))
                        .marking(page)
                        .except("(change|remove|duplicate) /elements|remove /elements/0"), // a list may be incomplete
                new Kind("set", "set list other --verify", get("sets/other?proof=true")).marking(page),
                new Kind("field", "map get owners f --verify", get("maps/owners/fields/f?proof=true")),
                new Kind("map", "map list owners --verify", get("maps/owners?proof=true")).marking(page));
    }

    private List<Kind> aggregates() throws Exception {
        CommandRun.soon(agent, "aggregate", "define", "disk", "--with=histogram");
        CommandRun.soon(agent, "aggregate", "define", "queue", "--with=top:2");
        String id = Encodings.hex(agent.node().self().id());
        byte[] disk = aggregateOfBoth("disk", id);
        byte[] queue = aggregateOfBoth("queue", id);
        return List.of(
                new Kind("histogram", "aggregate get disk --agent=" + id, disk).marking(AggregateProofCheck.UNSIGNED),
                new Kind("top", "aggregate get queue --proof", queue).marking(AggregateProofCheck.UNSIGNED),
                new Kind("saved histogram", "aggregate verify FILE --name=disk", disk)
                        .except("\\w+ /figures/quantiles(/\\d(/quantile)?)?"), // the file chooses its quantiles
                new Kind("saved top", "aggregate verify FILE --name=queue --signer=" + id, queue));
    }

    /** A new aggregate lacks the other agent's value until that agent has heard of the definition. */
    private byte[] aggregateOfBoth(String name, String id) throws Exception {
        return Eventually.read(() -> get("aggregates/" + name + "?agent=" + id), body -> {
            var figures = Json.read(body, AggregateDocument.class).figures();
            return figures != null && figures.count() == 2;
        });
    }

    private List<Kind> ledger() throws Exception {
        CommandRun.soon(agent, "ledger", "put", "price", HOSTILE);
        long version = Json.read(CommandRun.soon(agent, "ledger", "put", "bid", "", "--json"), LedgerKeyDocument.class)
                .version();
        CommandRun.soon(agent, "ledger", "put", "bid", "high");
        Path backup = folder.resolve("backup");
        CommandRun.soon(agent, "ledger", "backup", backup.toString());
        byte[] price = get("ledger-proofs/price");
        String root = Json.read(price, LedgerProofDocument.class).anchor().root();
        String verify = "ledger verify FILE --signer=" + agent.node().writer().hex();
        return List.of(
                new Kind("ledger key", "ledger verify FILE --key=price --root=" + root, price),
                new Kind("absent ledger key", verify + " --key=none", get("ledger-proofs/none")),
                new Kind("past write", verify + " --key=bid", get("ledger-proofs/bid?version=" + version)),
                new Kind("backup", "ledger backup --verify FILE", Files.readAllBytes(backup)));
    }

    private List<Kind> voting() throws Exception {
        SignedFiles signed = new SignedFiles();
        Path authority = Files.writeString(folder.resolve("authority.pub"), signed.authority());
        Path quantum = Path.of("src/test/resources/post-quantum-1.txt");
        Path census = Path.of("src/test/resources/census-format-1.txt");
        String encodedRoll = Files.readString(census).split("The roll, in Base64:", -1)[1];
        Path roll = Files.write(folder.resolve("roll"), Base64.getMimeDecoder().decode(encodedRoll));
        String countersigned = SwarmFile.CERTIFICATE.text(SwarmFile.CERTIFICATE.read(quantum))
                + SwarmFile.COUNTERSIGNATURES.text(SwarmFile.COUNTERSIGNATURES.read(quantum));
        String counted = SwarmFile.CENSUS.text(SwarmFile.CENSUS.read(census));
        String verify = "verify FILE --authority=";
        String sameAuthority = "substitute (decision|equivocation|countersigned decision)";
        return List.of(
                new Kind("decision", verify + authority, signed.decision().getBytes(UTF_8)).except(sameAuthority),
                new Kind(
                                "equivocation",
                                verify + authority,
                                signed.equivocation().getBytes(UTF_8))
                        .except(sameAuthority),
                new Kind("countersigned decision", verify + quantum + " --post-quantum", countersigned.getBytes(UTF_8)),
                new Kind("census", verify + census + " --roll=" + roll, counted.getBytes(UTF_8)),
                new Kind(
                        "roll",
                        "verify " + census + " --authority=" + census + " --roll FILE",
                        Files.readAllBytes(roll)));
    }
}

package io.murmur.sidecar.trust.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.zip.CRC32;
import org.bouncycastle.crypto.digests.Blake3Digest;
import org.bouncycastle.crypto.params.Blake3Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates as docs/internals/protocol/certificates.md specifies. It shares no code with Murmur, which
 * shows that the page is complete.
 */
final class IndependentVerifier {
    private static final HexFormat HEX = HexFormat.of();
    private static final String X509_PREFIX = "302a300506032b6570032100";

    /** The intermediate values of the last check, by their names in the page's example. */
    final Map<String, String> values = new LinkedHashMap<>();

    private record Voter(
            String key, int principal, long stake, long honesty, long presence, boolean isActive, long penalty) {}

    private record Epoch(
            long number, String previous, String hash, List<Voter> voters, List<Long> weights, long quorum) {}

    private record Result(int outcome, int choice, List<Integer> answers) {}

    private record Block(Map<String, Result> results, String nextEpoch) {}

    private static final class Invalid extends RuntimeException {}

    /** Returns the content of an armoured block, without its checksum. */
    static byte[] unwrap(String text, String title) {
        String begin = "-----BEGIN MURMUR " + title + "-----";
        int start = text.indexOf(begin) + begin.length();
        String base64 = text.substring(start, text.indexOf("-----END MURMUR " + title + "-----", start));
        ByteBuffer all = ByteBuffer.wrap(Base64.getDecoder().decode(base64.replaceAll("\\s", "")));
        byte[] content = bytes(all, all.remaining() - 4);
        CRC32 crc = new CRC32();
        crc.update(content);
        require((int) crc.getValue() == all.getInt());
        return content;
    }

    /** Returns the question and its result as text, or null if the certificate is invalid. */
    @Nullable
    String check(byte[] record, byte[] authority) {
        try {
            return record(ByteBuffer.wrap(record), HEX.formatHex(authority));
        } catch (Invalid | BufferUnderflowException e) {
            return null;
        }
    }

    private String record(ByteBuffer in, String authority) {
        require(u8(in) == 1);
        ByteBuffer founding = ByteBuffer.wrap(sized(in));
        Epoch current = epoch(sized(founding));
        String signed = note("what the authority signs", hash("authority", HEX.parseHex(current.hash)));
        require(isSigned(authority, signed, sized(founding)) && !founding.hasRemaining());
        for (int links = u16(in); links > 0; links--) {
            Block block = signedBlock(bytes(in, u32(in)), current);
            Epoch next = epoch(sized(in));
            require(block.nextEpoch.equals(next.hash) && next.previous.equals(current.hash));
            require(next.number == current.number + 1 && next.number % 65_536 != 0);
            current = next;
        }
        byte[] key = sized(in);
        byte[] question = sized(in);
        Block block = signedBlock(bytes(in, u32(in)), current);
        require(!in.hasRemaining());
        ByteBuffer both = ByteBuffer.allocate(2 + key.length + question.length);
        String id = hash(
                "question",
                both.putShort((short) key.length).put(key).put(question).array());
        Result result = block.results.get(note("question id", id));
        if (result == null) {
            throw new Invalid();
        }
        return words(ByteBuffer.wrap(question), result);
    }

    private static String words(ByteBuffer in, Result result) {
        require(u8(in) == 1 && in.getLong() >= 0);
        String text = text(in, 4_096);
        List<String> choices = new ArrayList<>();
        for (int left = u8(in); left > 0; left--) {
            choices.add(text(in, 128));
        }
        require(choices.size() >= 2 && choices.size() <= 15 && !in.hasRemaining());
        require(result.choice <= choices.size() && result.answers.stream().allMatch(each -> each <= choices.size()));
        return text + ": "
                + (result.outcome == 1
                        ? choices.get(result.choice - 1)
                        : result.outcome == 2 ? "no quorum" : "cancelled");
    }

    private Epoch epoch(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        require(u8(in) == 1);
        long number = u32(in);
        require(in.getLong() >= 0);
        String previous = hex(in, 32);
        hex(in, 32);
        int rule = u8(in);
        List<Integer> percents = rule == 3 ? percents(in) : List.of();
        int level = u8(in);
        List<Voter> voters = new ArrayList<>();
        for (int left = u16(in); left > 0; left--) {
            Voter voter = voter(in, percents);
            require(voters.isEmpty() || voters.getLast().key.compareTo(voter.key) < 0);
            voters.add(voter);
        }
        require(rule >= 1 && rule <= 3 && level <= 2 && voters.size() <= 1_024 && !in.hasRemaining());
        List<Long> weights = weights(voters, rule);
        long total = weights.stream().mapToLong(weight -> weight).sum();
        long part = level == 0 ? (2 * total + 2) / 3 : level == 1 ? (3 * total + 3) / 4 : (82 * total + 99) / 100;
        long quorum = Math.max(2 * total / 3 + 1, part);
        note("weights", weights);
        note("quorum", quorum);
        return new Epoch(number, previous, note("epoch hash", hash("epoch", bytes)), voters, weights, quorum);
    }

    private static List<Integer> percents(ByteBuffer in) {
        List<Integer> percents = new ArrayList<>();
        int last = 0;
        for (int left = u8(in); left > 0; left--) {
            int factor = u8(in);
            percents.add(u8(in));
            int hours = u16(in);
            require(factor > last && factor <= 8 && percents.getLast() > 0 && hours > 0 && hours <= 8_784);
            last = factor;
        }
        require(last > 0 && percents.stream().mapToInt(percent -> percent).sum() <= 100);
        return percents;
    }

    private static Voter voter(ByteBuffer in, List<Integer> percents) {
        String key = hex(in, 32);
        int principal = u16(in);
        int stake = u32(in);
        int honesty = u16(in);
        int presence = u16(in);
        hex(in, 4);
        long barred = in.getLong();
        require(honesty <= 1_000 && presence <= 1_000 && barred >= 0);
        long penalty = 0;
        for (long percent : percents) {
            int score = u16(in);
            require(score <= 1_000);
            penalty += percent * (1_000 - score);
        }
        return new Voter(key, principal, stake, honesty, presence, stake > 0 && barred == 0, penalty);
    }

    private List<Long> weights(List<Voter> voters, int rule) {
        List<Voter> active = voters.stream().filter(Voter::isActive).toList();
        Map<Voter, Long> shares = new LinkedHashMap<>();
        for (Voter voter : active) {
            long balanced = part(400_000, voter, active, Voter::stake)
                    + part(400_000, voter, active, Voter::honesty)
                    + part(200_000, voter, active, Voter::presence);
            shares.put(voter, rule != 2 ? voter.stake : balanced);
        }
        note("shares of the active voters", shares.values());
        if (rule == 2) {
            cap(shares);
        } else if (rule == 3) {
            scale(shares, 1_000_000_000);
            cap(shares);
            scale(shares, 100_000);
            deduct(shares);
        }
        long divisor = shares.values().stream()
                .map(BigInteger::valueOf)
                .reduce(BigInteger.ZERO, BigInteger::gcd)
                .longValue();
        require(divisor > 0);
        return voters.stream()
                .map(voter -> shares.getOrDefault(voter, 0L) / divisor)
                .toList();
    }

    private static long sum(Map<Voter, Long> shares) {
        return shares.values().stream().mapToLong(share -> share).sum();
    }

    private static void scale(Map<Voter, Long> shares, long to) {
        shares.replaceAll((_, share) -> Math.max(1, share));
        long divisor = shares.values().stream()
                .map(BigInteger::valueOf)
                .reduce(BigInteger.ZERO, BigInteger::gcd)
                .longValue();
        shares.replaceAll((_, share) -> share / divisor);
        long sum = sum(shares);
        shares.replaceAll((_, share) -> sum <= to ? share * (to / sum) : Math.max(1, share * to / sum));
    }

    private static void deduct(Map<Voter, Long> shares) {
        long total = sum(shares);
        long least = shares.keySet().stream().mapToLong(Voter::penalty).min().orElse(0);
        Map<Voter, Long> claims = new HashMap<>();
        TreeSet<Long> sums = new TreeSet<>(Set.of(0L));
        shares.forEach((voter, share) -> {
            claims.put(voter, share * (voter.penalty - least) / 100_000);
            sums.addAll(sums.stream()
                    .map(sum -> sum + share)
                    .filter(sum -> 3 * sum < total)
                    .toList());
        });
        long claimed = sum(claims);
        long limit = total - 3 * sums.last() - 1;
        shares.replaceAll((voter, share) -> {
            long claim = claims.getOrDefault(voter, 0L);
            return Math.max(1, share - (claimed > limit ? claim * limit / claimed : claim));
        });
    }

    private static long part(long whole, Voter voter, List<Voter> active, ToLongFunction<Voter> value) {
        long sum = active.stream().mapToLong(value).sum();
        return sum == 0 ? whole / active.size() : whole * value.applyAsLong(voter) / sum;
    }

    private void cap(Map<Voter, Long> shares) {
        Map<Integer, Long> sums = new HashMap<>();
        shares.forEach((voter, share) -> sums.merge(voter.principal, share, Long::sum));
        long percent = sums.size() >= 7 ? 15 : sums.size() >= 4 ? 33 : 100;
        Map<Integer, Long> uncapped = new HashMap<>(sums);
        while (true) {
            long others = uncapped.values().stream().mapToLong(sum -> sum).sum();
            long most = percent * others / (100 - percent * (sums.size() - uncapped.size()));
            if (!uncapped.values().removeIf(sum -> sum > most)) {
                note("most", most);
                shares.replaceAll((voter, share) -> uncapped.containsKey(voter.principal)
                        ? share
                        : most * share / sums.getOrDefault(voter.principal, 0L));
                return;
            }
        }
    }

    private Block signedBlock(byte[] bytes, Epoch epoch) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        require(u8(in) == 1);
        byte[] encoded = sized(in);
        Block block = block(ByteBuffer.wrap(encoded), epoch);
        ByteBuffer vote = ByteBuffer.allocate(77).put(HEX.parseHex(epoch.hash));
        vote.put(encoded, 5, 8).putShort(in.getShort()).put(new byte[] {3, 0, 0}); // height, round, precommit
        vote.put(HEX.parseHex(note("block hash", hash("block", encoded))));
        String signed = note("what a voter signs", hash("vote", vote.array()));
        long weight = 0;
        int last = -1;
        for (int left = u16(in); left > 0; left--) {
            int voter = u16(in);
            require(voter > last && voter < epoch.voters.size());
            require(isSigned(epoch.voters.get(voter).key, signed, bytes(in, 64)));
            weight += epoch.weights.get(voter);
            last = voter;
        }
        note("weight of the signers", weight);
        require(weight >= epoch.quorum && encoded.length <= 16_384 && !in.hasRemaining());
        return block;
    }

    private static Block block(ByteBuffer in, Epoch epoch) {
        require(u8(in) == 1 && u32(in) == epoch.number && in.getLong() >= 0);
        hex(in, 32);
        require(in.getLong() >= 0);
        Map<String, Result> results = new HashMap<>();
        for (int left = u8(in); left > 0; left--) {
            require(results.put(hex(in, 32), result(in, epoch)) == null);
        }
        require(results.size() <= 7 && u16(in) < epoch.voters.size());
        for (String set : List.of("heard", "accused", "revoked")) {
            byte[] bits = sized(in);
            BitSet members = BitSet.valueOf(bits);
            require((bits.length == 0 || bits[bits.length - 1] != 0) && members.length() <= epoch.voters.size());
            require(set.equals("heard") || members.stream().allMatch(voter -> epoch.weights.get(voter) > 0));
        }
        Block block = new Block(results, hex(in, 32));
        require(!in.hasRemaining());
        return block;
    }

    private static Result result(ByteBuffer in, Epoch epoch) {
        int outcome = u8(in);
        int choice = u8(in);
        List<Integer> answers = HEX.formatHex(sized(in))
                .chars()
                .mapToObj(HexFormat::fromHexDigit)
                .toList();
        int voters = epoch.voters.size();
        require(answers.size() == (voters + 1) / 2 * 2 && (voters % 2 == 0 || answers.getLast() == 0));
        long[] sums = new long[16];
        int winner = 0;
        for (int voter = 0; voter < voters; voter++) {
            int answer = answers.get(voter);
            sums[answer] += epoch.weights.get(voter);
            winner = answer > 0 && sums[answer] >= epoch.quorum ? answer : winner;
        }
        require(choice == winner && (outcome == 1) == (winner > 0));
        require(outcome == 1 || outcome == 2 || (outcome == 3 && new HashSet<>(answers).equals(Set.of(0))));
        return new Result(outcome, choice, answers);
    }

    private static String hash(String use, byte[] input) {
        Blake3Digest digest = new Blake3Digest(256);
        digest.init(Blake3Parameters.context(("murmur 2026 v1 " + use).getBytes(UTF_8)));
        digest.update(input, 0, input.length);
        byte[] hash = new byte[32];
        digest.doFinal(hash, 0);
        return HEX.formatHex(hash);
    }

    private static boolean isSigned(String key, String hash, byte[] signature) {
        try {
            Signature ed25519 = Signature.getInstance("Ed25519", "SunEC");
            X509EncodedKeySpec encoded = new X509EncodedKeySpec(HEX.parseHex(X509_PREFIX + key));
            ed25519.initVerify(KeyFactory.getInstance("Ed25519", "SunEC").generatePublic(encoded));
            ed25519.update(HEX.parseHex(hash));
            return signature.length == 64 && ed25519.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private String note(String name, Object value) {
        String text = value.toString().replaceAll("[\\[\\]]", "");
        values.put(name, text);
        return text;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new Invalid();
        }
    }

    private static int u8(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }

    private static int u16(ByteBuffer in) {
        return Short.toUnsignedInt(in.getShort());
    }

    private static int u32(ByteBuffer in) {
        int value = in.getInt();
        require(value >= 0);
        return value;
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        require(length <= in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static byte[] sized(ByteBuffer in) {
        return bytes(in, u16(in));
    }

    private static String hex(ByteBuffer in, int length) {
        return HEX.formatHex(bytes(in, length));
    }

    private static String text(ByteBuffer in, int bytesMax) {
        byte[] utf8 = sized(in);
        String text = new String(utf8, UTF_8);
        require(utf8.length <= bytesMax && !text.contains("\uFFFD"));
        return text;
    }
}

package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** The receipts of an agent's latest additions with an id. */
final class Receipts {
    static final int CAPACITY = 10_000;

    /** Amounts by fingerprint, oldest first. */
    private final LinkedHashMap<Long, Long> amounts = new LinkedHashMap<>();

    /** Returns the amount that was added under a receipt's id, or null if the id is unknown. */
    @Nullable
    Long amountOf(Receipt receipt) {
        return amounts.get(receipt.fingerprint());
    }

    void add(Receipt receipt) {
        amounts.putIfAbsent(receipt.fingerprint(), receipt.amount());
        if (amounts.size() > CAPACITY) {
            amounts.pollFirstEntry();
        }
    }

    /** Adds the receipts in a part, if it is a share of this writer. */
    void recover(Part part, long writer) {
        Share share = Share.read(part);
        if (share != null && share.writer() == writer) {
            share.receipts().forEach(this::add);
        }
    }
}

package io.murmur.sidecar.trust.security;

import io.murmur.protocol.host.Signer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.DeferredSeal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signs all entries written since the last transmission with one signature. Verifying a signature costs a receiver more
 * than everything else it does with an entry, so batching raises write throughput.
 */
public final class BatchSigner implements Signer {
    private final OwnerKey owner;
    private Batch open = new Batch();

    public BatchSigner(OwnerKey owner) {
        this.owner = owner;
    }

    @Override
    public byte[] seal(Hash content) {
        return owner.seal(content);
    }

    @Override
    public synchronized DeferredSeal sealLater(Hash content) {
        DeferredSeal seal = open.add(content);
        if (seal == null) {
            open = new Batch();
            seal = open.add(content);
        }
        return seal == null ? () -> owner.seal(content) : seal;
    }

    /** Entries that share one signature. Accepts more until the first of their seals is needed. */
    private final class Batch {
        private final List<Hash> contents = new ArrayList<>();
        private @Nullable List<byte[]> seals;

        /** Returns a slot in this batch, or null if the batch is signed or full. */
        synchronized @Nullable DeferredSeal add(Hash content) {
            if (seals != null || contents.size() == SharedSeal.CONTENTS_MAX) {
                return null;
            }
            contents.add(content);
            return new Slot(this, contents.size() - 1);
        }

        private synchronized byte[] seal(int index) {
            List<byte[]> signed = seals;
            if (signed == null) {
                signed = contents.size() == 1
                        ? List.of(owner.seal(contents.getFirst())) // shorter, and readable by every release
                        : SharedSeal.of(owner, contents, new Hasher());
                seals = signed;
            }
            return signed.get(index);
        }
    }

    /**
     * An entry's slot in a batch. Releases the batch once it has its seal, because the other entries may be collected
     * sooner.
     */
    private static final class Slot implements DeferredSeal {
        private final int index;
        private @Nullable Batch batch;
        private byte[] seal = new byte[0];

        Slot(Batch batch, int index) {
            this.batch = batch;
            this.index = index;
        }

        @Override
        public synchronized byte[] bytes() {
            if (batch != null) {
                seal = batch.seal(index);
                batch = null;
            }
            return seal;
        }
    }
}

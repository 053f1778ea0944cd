package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.hierarchical.tree.wire.TreeMessage.OrderSignature;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signs and verifies the orders that dissolve a group, which reach most members through others. */
record OrderSignatures(AgentContext local) {
    /** The bytes of a founders' hash that belong to one half. */
    private static final int HALF_BYTES = Hash.BYTES / 2;

    TreeMessage.Merge sign(TreeMessage.Merge order) {
        return order.signed(sign(order, Hash.ZERO));
    }

    /** Returns the one signature for both halves of a split, or null if the host has no key. */
    @Nullable
    OrderSignature sign(TreeMessage.Split lower, TreeMessage.Split upper) {
        byte[] founders = new byte[Hash.BYTES];
        founders(lower).copyTo(founders, 0);
        founders(upper).copyTo(founders, HALF_BYTES);
        return sign(lower, Hash.read(founders, 0));
    }

    private @Nullable OrderSignature sign(TreeMessage.Order order, Hash founders) {
        Bytes signature = local.host().sign(statement(order, founders));
        return signature.length() == 0 ? null : new OrderSignature(local.id(), founders, signature);
    }

    /** Returns whether the signer issued this order, in any of its forms. */
    boolean isValid(TreeMessage.Order order, OrderSignature signature) {
        if (order instanceof TreeMessage.Split split && split.founders().size() > 0) {
            Bytes signed = part(signature.founders(), split.side().upper() ? HALF_BYTES : 0);
            if (!signed.equals(founders(split))) {
                return false;
            }
        }
        return local.host().isSigned(statement(order, signature.founders()), signature.signer(), signature.bytes());
    }

    /** A split counts in its form for the lower half, without founders and relay targets. */
    private Hash statement(TreeMessage.Order order, Hash founders) {
        Bytes encoded = TreeCodec.write(
                switch (order) {
                    case TreeMessage.Split split -> split.side().upper() ? split.mirrored() : split.brief();
                    case TreeMessage.Merge merge -> merge;
                });
        byte[] statement = Arrays.copyOf(encoded.toArray(), encoded.length() + Hash.BYTES);
        founders.write(statement, encoded.length());
        return hash(statement);
    }

    private Bytes founders(TreeMessage.Split split) {
        return part(hash(TreeCodec.write(split.relayedTo(List.of())).toArray()), 0);
    }

    private static Bytes part(Hash hash, int offset) {
        byte[] bytes = hash.toArray();
        return Bytes.copyOf(bytes, offset, HALF_BYTES);
    }

    private Hash hash(byte[] bytes) {
        return local.tools().hasher().hash(Domain.ORDER, bytes, 0, bytes.length);
    }
}

package io.murmur.voting.countersign;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.EpochTrail;
import java.util.ArrayList;
import java.util.List;

/** A decided block, and the epoch whose voters countersign it. */
record EpochBlock(Epoch epoch, Block block) {

    /** Returns the blocks that a certificate rests on: those of the trail's links, then the last one. */
    static List<EpochBlock> along(EpochTrail trail, Block last) {
        List<EpochBlock> blocks = new ArrayList<>();
        Epoch epoch = trail.start().epoch();
        for (EpochTrail.Link link : trail.links()) {
            blocks.add(new EpochBlock(epoch, link.certificate().block()));
            epoch = link.epoch();
        }
        blocks.add(new EpochBlock(epoch, last));
        return blocks;
    }

    Hash subject(Hasher hasher) {
        return Countersignature.subject(epoch, block, hasher);
    }
}

package io.murmur.sim.run;

import java.io.Serializable;
import java.util.function.BooleanSupplier;

/** A condition that is serializable, so that it can be part of a checkpoint. */
interface Condition extends BooleanSupplier, Serializable {}

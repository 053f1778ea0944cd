/** An example: agents that compute their mean by gossip. */
@NullMarked
package com.example.pushsum;

import org.jspecify.annotations.NullMarked;

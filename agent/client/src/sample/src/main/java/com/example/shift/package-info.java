/** A sample application that uses the Murmur client. */
@NullMarked
package com.example.shift;

import org.jspecify.annotations.NullMarked;

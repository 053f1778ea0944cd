/**
 * The {@code murmur schema} command. {@link io.murmur.schema.cli.SchemaCommand} lists the subcommands, one class each.
 * They exit with 0 on success, 1 on findings, and 2 on a usage error or an unreadable file.
 */
@NullMarked
package io.murmur.schema.cli;

import org.jspecify.annotations.NullMarked;

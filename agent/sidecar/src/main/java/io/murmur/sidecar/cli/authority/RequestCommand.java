package io.murmur.sidecar.cli.authority;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.PassportRequestDocument;
import picocli.CommandLine.Command;

@Command(
        name = "request",
        description = "Print a running agent's request, for `murmur ca issue` and `murmur ca delegate`.",
        footerHeading = "%nExamples:%n",
        footer = "  murmur request > ada.request")
public final class RequestCommand extends ApiCommand {
    static final String PATH = "/v1/passport-request";

    @Override
    public Integer call() {
        show(
                client().get(PATH),
                PassportRequestDocument.class,
                (document, out) -> document.request().lines().forEach(out::println));
        return 0;
    }
}

package dev.synod.cli.lsp;

import com.google.gson.JsonObject;
import dev.synod.files.TemporaryFiles;
import dev.synod.spec.editing.Sources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.ExecuteCommandOptions;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ReferenceParams;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.ShowDocumentCapabilities;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.WindowClientCapabilities;
import org.eclipse.lsp4j.jsonrpc.services.JsonNotification;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The messages of the Language Server Protocol, for one editor. */
@NullMarked
public final class Server {
    private final Connection connection;
    private final Workspace workspace;
    private @Nullable Commands commands;
    private boolean shutDown;
    private boolean exited;

    private Server(InputStream in, OutputStream out, Settings settings, Path temporary) {
        connection = new Connection(in, out, this);
        workspace = new Workspace(connection.editor, settings, temporary);
    }

    /** Serves until the input ends or the editor says so. Returns false if it said so without a shutdown. */
    public static boolean serve(InputStream in, OutputStream out, Settings settings) throws IOException {
        ProtocolLog.install();
        Path temporary = TemporaryFiles.directory("synod-lsp");
        Server server = new Server(in, out, settings, temporary);
        try {
            while (server.connection.receive()) {
                if (server.exited) {
                    return server.shutDown;
                }
            }
            return true;
        } finally {
            server.workspace.close();
            Optional.ofNullable(server.commands).ifPresent(Commands::close);
            TemporaryFiles.delete(temporary);
        }
    }

    @JsonRequest("initialize")
    public CompletableFuture<InitializeResult> initialize(InitializeParams params) {
        commands = new Commands(workspace, connection.editor, Optional.ofNullable(params.getCapabilities().getWindow())
                .map(WindowClientCapabilities::getShowDocument).filter(ShowDocumentCapabilities::isSupport).isPresent());
        workspace.searchPaths(params.getInitializationOptions() instanceof JsonObject options
                ? Commands.paths(options.get("moduleSearchPaths")) : List.of());
        ServerCapabilities offered = new ServerCapabilities();
        offered.setTextDocumentSync(TextDocumentSyncKind.Full);
        offered.setDefinitionProvider(true);
        offered.setReferencesProvider(true);
        offered.setDocumentSymbolProvider(true);
        offered.setHoverProvider(true);
        offered.setCodeActionProvider(true);
        offered.setCompletionProvider(new CompletionOptions(false, List.of("!")));
        offered.setExecuteCommandProvider(new ExecuteCommandOptions(Commands.NAMES));
        offered.setExperimental(Map.of("moduleSearchPaths", List.of(workspace.read(Sources::proofLibrary).toString())));
        return CompletableFuture.completedFuture(new InitializeResult(offered, new ServerInfo("synod")));
    }

    @JsonRequest("shutdown")
    public CompletableFuture<Object> shutdown() {
        shutDown = true;
        workspace.close();
        return CompletableFuture.completedFuture(null);
    }

    @JsonNotification("exit")
    public void exit() {
        exited = true;
    }

    @JsonNotification("textDocument/didOpen")
    public void didOpen(DidOpenTextDocumentParams params) {
        TextDocumentItem document = params.getTextDocument();
        Workspace.file(document.getUri()).ifPresentOrElse(
                file -> workspace.put(file, document.getUri(), document.getVersion(), document.getText()),
                () -> connection.editor.showMessage(new MessageParams(MessageType.Warning,
                        "Synod does not check " + document.getUri() + ". Save it as a .tla or .cfg file")));
    }

    @JsonNotification("textDocument/didChange")
    public void didChange(DidChangeTextDocumentParams params) {
        VersionedTextDocumentIdentifier document = params.getTextDocument();
        Workspace.file(document.getUri()).ifPresent(file -> {
            String text = workspace.read(sources -> sources.text(file));
            for (TextDocumentContentChangeEvent change : params.getContentChanges()) {
                Range range = change.getRange();
                text = range == null ? change.getText() : text.substring(0, new Lines(text).offset(range.getStart())) + change.getText()
                        + text.substring(new Lines(text).offset(range.getEnd()));
            }
            workspace.put(file, document.getUri(), Objects.requireNonNullElse(document.getVersion(), 0), text);
        });
    }

    @JsonNotification("textDocument/didClose")
    public void didClose(DidCloseTextDocumentParams params) {
        Workspace.file(params.getTextDocument().getUri()).ifPresent(workspace::remove);
    }

    @JsonRequest("textDocument/definition")
    public CompletableFuture<List<Location>> definition(DefinitionParams params) {
        return answer(params.getTextDocument(), file -> symbols(file, names -> names.definition(params.getPosition())));
    }

    @JsonRequest("textDocument/references")
    public CompletableFuture<List<Location>> references(ReferenceParams params) {
        return answer(params.getTextDocument(),
                file -> symbols(file, names -> names.references(params.getPosition(), params.getContext().isIncludeDeclaration())));
    }

    @JsonRequest("textDocument/documentSymbol")
    public CompletableFuture<List<DocumentSymbol>> outline(DocumentSymbolParams params) {
        return answer(params.getTextDocument(), file -> symbols(file, Symbols::outline));
    }

    @JsonRequest("textDocument/completion")
    public CompletableFuture<List<CompletionItem>> completion(CompletionParams params) {
        return answer(params.getTextDocument(), file -> symbols(file, names -> names.completion(params.getPosition())));
    }

    /** Shows a name's definition, or else the obligation of the step. */
    @JsonRequest("textDocument/hover")
    public CompletableFuture<Hover> hover(HoverParams params) {
        Optional<Path> file = Workspace.file(params.getTextDocument().getUri());
        return CompletableFuture.completedFuture(file.flatMap(known -> symbols(known, names -> names.hover(params.getPosition())))
                .or(() -> file.flatMap(workspace::job).flatMap(job -> ProofMessages.stepAt(job, params.getPosition().getLine()))
                        .map(step -> Symbols.block("text", ProofMessages.text(step))))
                .map(text -> new Hover(new MarkupContent(MarkupKind.MARKDOWN, text))).orElse(null));
    }

    @JsonRequest("textDocument/codeAction")
    public CompletableFuture<List<CodeAction>> codeAction(CodeActionParams params) {
        return answer(params.getTextDocument(), file -> commands().actions(file, params.getRange()));
    }

    @JsonRequest("workspace/executeCommand")
    public CompletableFuture<Object> executeCommand(ExecuteCommandParams params) {
        return commands().execute(params.getCommand(), Objects.requireNonNullElse(params.getArguments(), List.of()));
    }

    private Commands commands() {
        return Objects.requireNonNull(commands, "the first request must be initialize");
    }

    private <T> T symbols(Path file, Function<Symbols, T> question) {
        return workspace.read(sources -> question.apply(new Symbols(sources, file, workspace::uri)));
    }

    private static <T> CompletableFuture<List<T>> answer(TextDocumentIdentifier document, Function<Path, List<T>> question) {
        return CompletableFuture.completedFuture(Workspace.file(document.getUri()).map(question).orElse(List.of()));
    }
}

package dev.synod.cli;

import dev.synod.cli.help.ManPages;
import dev.synod.cli.terminal.Spellings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** The command line with examples and without aliases. The release build generates the man pages and the completion script from it. */
@Command(modelTransformer = DocumentedCommand.ForGenerators.class)
@NullMarked
final class DocumentedCommand extends SynodCommand {
    static final class ForGenerators implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            Spellings.removeAliases(command);
            ManPages.extendDescriptions(command);
            return command;
        }
    }
}

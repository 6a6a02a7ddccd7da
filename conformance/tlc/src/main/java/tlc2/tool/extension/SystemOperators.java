package tlc2.tool.extension;

import dev.synod.files.OutputFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.value.ValueInputStream;
import tlc2.value.ValueOutputStream;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** The operators of the modules IOUtils and CSV. */
@NullMarked
final class SystemOperators {
    private static final String IO = "IOUtils";
    private static final String CSV = "CSV";
    private static final Value NO_VARIABLES = RecordValue.EmptyRcd;

    private SystemOperators() {
    }

    static List<Operator> operators() {
        return List.of(
                Operator.constant(IO, "IOEnv", 0, call -> Environment.value()),
                Operator.constant(IO, "atoi", 1, SystemOperators::atoi),
                Operator.constant(IO, "IOSerialize", 3, SystemOperators::writeBinary),
                Operator.constant(IO, "IODeserialize", 2, SystemOperators::readBinary),
                Operator.constant(IO, "Serialize", 3, SystemOperators::serialize),
                Operator.constant(IO, "Deserialize", 2, SystemOperators::deserialize),
                Operator.changing(IO, "IOExec", 1, call -> run(call, NO_VARIABLES, strings(call, 0))),
                Operator.changing(IO, "IOEnvExec", 2, call -> run(call, call.value(0), strings(call, 1))),
                Operator.changing(IO, "IOExecTemplate", 2, call -> run(call, NO_VARIABLES, filled(call, 0))),
                Operator.changing(IO, "IOEnvExecTemplate", 3, call -> run(call, call.value(0), filled(call, 1))),
                Operator.changing(CSV, "CSVWrite", 3, call -> append(call, call.string(2),
                        String.format(call.string(0), call.sequence(1).stream().map(SystemOperators::shown).toArray()))),
                Operator.changing(CSV, "CSVWriteRecord", 4, SystemOperators::writeRecord),
                Operator.constant(CSV, "CSVRead", 3, SystemOperators::readRows),
                Operator.constant(CSV, "CSVRecords", 1, call -> IntValue.gen(rows(call.string(0)).size())));
    }

    private static Value atoi(Call call) {
        try {
            return IntValue.gen(new BigInteger(call.string(0)).intValueExact());
        } catch (NumberFormatException e) {
            // The original's wording, which AssertError compares.
            throw new EvalException(EC.TLC_MODULE_ONE_ARGUMENT_ERROR, new String[] {"atoi", "string", call.value(0).toString()});
        } catch (ArithmeticException e) {
            throw new EvalException(EC.TLC_MODULE_OVERFLOW, "atoi(" + call.value(0) + ")");
        }
    }

    private static String shown(Value value) {
        value.deepNormalize();
        return value.toString();
    }

    private static List<String> strings(Call call, int argument) {
        return call.sequence(argument).stream().map(call::string).toList();
    }

    private static List<String> filled(Call call, int template) {
        return strings(call, template).stream().map(word -> String.format(word, strings(call, template + 1).toArray())).toList();
    }

    private static Value result(int exit, String output, String errors) {
        return Call.record(Map.of("exitValue", IntValue.gen(exit), "stdout", new StringValue(output), "stderr", new StringValue(errors)));
    }

    private static Value run(Call call, Value variables, List<String> command) throws IOException {
        if (command.isEmpty()) {
            throw new IOException("the command is empty");
        }
        Effects.require(Launch.EXEC, call.operator() + " starts the program " + command.get(0));
        ProcessBuilder builder = new ProcessBuilder(command);
        for (Value name : call.domain(variables)) {
            Value value = call.at(variables, name);
            builder.environment().put(call.string(name), value instanceof StringValue ? call.string(value) : shown(value));
        }
        // A file, since a program blocks when nobody reads one of its two pipes.
        Path errors = Files.createTempFile("stderr", ".txt");
        try {
            Process process = builder.redirectError(errors.toFile()).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return result(process.onExit().join().exitValue(), output, new String(Files.readAllBytes(errors), StandardCharsets.UTF_8));
        } finally {
            Files.deleteIfExists(errors);
        }
    }

    private static synchronized Value writeBinary(Call call) throws IOException {
        Path file = Effects.writable(call, call.string(1));
        Path made = Files.createTempFile("value", ".bin");
        try {
            ValueOutputStream out = new ValueOutputStream(made.toFile(), call.truth(call.value(2)));
            try {
                call.value(0).deepNormalize();
                call.value(0).fingerPrint(0);
                call.value(0).write(out);
            } finally {
                out.close();
            }
            OutputFile.copy(made, file);
        } finally {
            Files.deleteIfExists(made);
        }
        return BoolValue.ValTrue;
    }

    private static Value readBinary(Call call) throws IOException {
        ValueInputStream in = new ValueInputStream(Effects.readable(call.string(0)).toFile(), call.truth(call.value(1)));
        try {
            // The file may have strings that this run has not seen yet.
            return (Value) in.read(new HashMap<String, UniqueString>() {
                @Override
                public UniqueString get(Object text) {
                    return UniqueString.uniqueStringOf((String) text);
                }
            });
        } finally {
            in.close();
        }
    }

    private static synchronized Value serialize(Call call) throws IOException {
        Value options = call.value(2);
        String format = call.string(call.field(options, "format"));
        boolean lines = format.equals("NDJSON");
        if (!lines && !format.equals("TXT")) {
            throw Launch.unsupported("the format " + format + " of Serialize");
        }
        StringBuilder text = new StringBuilder(lines ? "" : call.string(0));
        for (Value line : lines ? call.sequence(0) : List.<Value>of()) {
            text.append(JsonOperators.text(call, line)).append('\n');
        }
        List<String> modes = call.sequence(call.field(options, "openOptions")).stream().map(call::string).toList();
        try {
            Path file = Effects.writable(call, call.string(1));
            boolean exists = Files.exists(file);
            if (modes.contains("CREATE_NEW") ? exists : !exists && !modes.isEmpty() && !modes.contains("CREATE")) {
                throw new IOException(file + (exists ? " exists" : " does not exist"));
            }
            byte[] bytes = text.toString().getBytes(Charset.forName(call.string(call.field(options, "charset"))));
            if (modes.contains("APPEND") && exists) {
                byte[] before = Files.readAllBytes(file);
                OutputFile.write(file, out -> {
                    out.write(before);
                    out.write(bytes);
                });
            } else {
                OutputFile.write(file, bytes);
            }
            return lines ? BoolValue.ValTrue : result(0, "", "");
        } catch (IOException | IllegalArgumentException e) {
            if (lines) {
                throw e;
            }
            return result(1, "", "Serialize failed: " + e.getMessage());
        }
    }

    private static Value deserialize(Call call) {
        String format = call.string(call.field(call.value(1), "format"));
        if (!format.equals("TXT")) {
            throw Launch.unsupported("the format " + format + " of Deserialize");
        }
        try {
            Charset charset = Charset.forName(call.string(call.field(call.value(1), "charset")));
            return result(0, Files.readString(Effects.readable(call.string(0)), charset), "");
        } catch (IOException | IllegalArgumentException e) {
            return result(1, "", "Deserialize failed: " + e.getMessage());
        }
    }

    private static synchronized Value append(Call call, String file, String lines) throws IOException {
        OutputFile.append(Effects.writable(call, file), lines + System.lineSeparator());
        return BoolValue.ValTrue;
    }

    private static Value writeRecord(Call call) throws IOException {
        List<Value> names = call.domain(call.value(0));
        String delimiter = call.string(1);
        String header = names.stream().map(call::string).collect(Collectors.joining(delimiter, "", System.lineSeparator()));
        return append(call, call.string(3), (call.truth(call.value(2)) ? header : "")
                + names.stream().map(name -> shown(call.at(call.value(0), name))).collect(Collectors.joining(delimiter)));
    }

    private static List<String> rows(String file) throws IOException {
        return Files.exists(Path.of(file)) ? Effects.text(file).lines().toList() : List.of();
    }

    private static Value readRows(Call call) throws IOException {
        List<String> columns = strings(call, 0);
        String delimiter = call.string(1);
        List<Value> records = new ArrayList<>();
        for (String row : rows(call.string(2))) {
            String place = call.string(2) + ":" + (records.size() + 1);
            // The community's module takes the delimiter for a regular expression; a single character means itself.
            String[] cells = row.split(delimiter.length() == 1 ? Pattern.quote(delimiter) : delimiter, -1);
            if (cells.length < columns.size()) {
                throw new IOException(place + ": " + cells.length + " values for " + columns.size() + " columns");
            }
            Map<String, Value> fields = new LinkedHashMap<>();
            for (int column = 0; column < columns.size(); column++) {
                fields.put(columns.get(column), new StringValue(cells[column]));
            }
            records.add(Call.record(fields));
            LogLines.register(records.get(records.size() - 1), place);
        }
        return Call.tuple(records);
    }
}

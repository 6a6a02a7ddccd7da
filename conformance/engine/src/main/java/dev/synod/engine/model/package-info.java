/**
 * The loaded model, on which trace validation, the searches, the explorer, model-based testing and the prover's finite instances stand.
 *
 * <ul>
 *   <li>{@code ModuleSource} finds and parses modules, and {@code ModelLoader} gives them constants, overrides and Java operators.
 *   <li>{@code Model} has the behaviour, its {@code Actions}, and the properties and constraints of a configuration.
 *   <li>{@code ModelEvaluator} gives initial states, successors, labelled transitions, values, and the reason why an action is disabled.
 *   <li>{@code Binding} is the one walk from the next-state relation to an {@code ActionInstance}. A tool that samples arguments, or reads
 *       them from a trace, steers it with a visitor.
 * </ul>
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.model;

import org.apiguardian.api.API;

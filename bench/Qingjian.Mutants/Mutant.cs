using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxKind;

namespace Qingjian.Mutants;

/// <summary>One small fault. <paramref name="Wrap"/> takes the code of the node and a switch, and returns code that has the fault while the switch is on.
/// Where it can, that code asks the switch only if the fault changes the value, so that a test which cannot notice the fault is not run for it.</summary>
internal sealed record Mutant(SyntaxNode Node, string Change, Func<string, string, string> Wrap)
{
    private static readonly Dictionary<string, string> Opposites = new[] { "+ -", "* /", "+= -=", "Any All", "Min Max", "MinBy MaxBy", "Floor Ceiling" }
        .Append("OrderBy OrderByDescending")
        .Select(pair => pair.Split(' '))
        .SelectMany(pair => new[] { (pair[0], pair[1]), (pair[1], pair[0]) })
        .ToDictionary();

    public int Line => Node.GetLocation().GetLineSpan().StartLinePosition.Line + 1;

    public override string ToString()
    {
        var code = Regex.Replace(Node.ToString(), @"\s+", " ");
        return $"{Path.GetFileName(Node.SyntaxTree.FilePath)}:{Line} {Change}: {code[..Math.Min(code.Length, 90)]}";
    }

    public static IEnumerable<Mutant> FindAll(SemanticModel model) =>
        model
            .SyntaxTree.GetRoot()
            .DescendantNodes(node => !IsLeftOut(node, model))
            .Where(node => !IsLeftOut(node, model))
            .SelectMany(node => Find(node, model));

    public static bool DeclaresVariable(SyntaxNode node) =>
        node.DescendantNodes(inner => inner is not LambdaExpressionSyntax)
            .Any(inner => inner is SingleVariableDesignationSyntax || inner is ArgumentSyntax { RefKindKeyword.Text: "out" });

    private static bool IsLeftOut(SyntaxNode node, SemanticModel model) =>
        node switch
        {
            AttributeListSyntax or PatternSyntax or ParameterSyntax or EnumDeclarationSyntax or CaseSwitchLabelSyntax => true,
            // The wording of messages.
            InterpolatedStringExpressionSyntax or ThrowStatementSyntax or ThrowExpressionSyntax => true,
            ExpressionStatementSyntax statement => Regex.IsMatch(statement.ToString(), @"^[\w.]*(AddLine|lines\.Add|ThrowIf\w+)\("),
            // The law is read once in a process, before any switch is on.
            MethodDeclarationSyntax method => method.ParameterList.Parameters.Any(parameter => parameter.Type?.ToString() == "LawNode"),
            // Only a database runs a query.
            LambdaExpressionSyntax lambda => model.GetTypeInfo(lambda).ConvertedType?.Name == "Expression",
            _ => false,
        };

    private static IEnumerable<Mutant> Find(SyntaxNode node, SemanticModel model)
    {
        if (node is ExpressionStatementSyntax && !DeclaresVariable(node))
            yield return new(node, "removed", (code, on) => $"{{ if (!{on}) {code} }}");
        // What follows "?." is no expression by itself.
        if (
            node is not ExpressionSyntax expression
            || IsComputedOnce(node)
            || node.GetFirstToken().Parent is MemberBindingExpressionSyntax or BracketedArgumentListSyntax
        )
            yield break;
        if (node is LiteralExpressionSyntax { Token.Value: int or decimal or double or bool } literal)
        {
            var other = literal.Token.Value is bool ? $"!{literal}" : $"{literal} + 1";
            yield return new(node, literal.Token.Value is bool ? "negated" : "plus one", (code, on) => $"{on} ? {other} : {code}");
            yield break;
        }
        if (node is BinaryExpressionSyntax { OperatorToken.Text: "<" or ">" or "<=" or ">=" } comparison && !HasEffect(node))
        {
            var equal = $"({comparison.Left}) == ({comparison.Right})";
            yield return comparison.OperatorToken.Text.Length == 1
                ? new(node, "with the bound", (code, on) => $"{code} || {equal} && {on}")
                : new(node, "without the bound", (code, on) => $"{code} && !({equal} && {on})");
        }
        var token = node switch
        {
            BinaryExpressionSyntax binary => binary.OperatorToken,
            AssignmentExpressionSyntax { Parent: not ExpressionStatementSyntax } assignment => assignment.OperatorToken,
            InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } => member.Name.Identifier,
            _ => default,
        };
        if (Opposites.TryGetValue(token.Text, out var opposite) && model.GetTypeInfo(node).Type?.SpecialType != SpecialType.System_String)
        {
            var swapped = node.ToString().Remove(token.SpanStart - node.SpanStart, token.Span.Length).Insert(token.SpanStart - node.SpanStart, opposite);
            yield return new(node, $"{token} to {opposite}", (code, on) => $"{on} ? {swapped} : {code}");
        }
        if (!IsCondition(expression, out var chain) || model.GetTypeInfo(node).Type?.SpecialType != SpecialType.System_Boolean)
            yield break;
        // A variable of a pattern has its value on one side only. One clause of a chain is dropped; the chain as a whole is forced both ways.
        var assignsWhen = DeclaresVariable(node) ? !Regex.IsMatch(node.ToString(), @"^!|\bis not\b") : (bool?)null;
        if (chain != LogicalOrExpression && assignsWhen != true)
            yield return new(node, "always true", (code, on) => $"({code}) || {on}");
        if (chain != LogicalAndExpression && assignsWhen != false)
            yield return new(node, "always false", (code, on) => $"({code}) && !{on}");
    }

    private static bool IsCondition(ExpressionSyntax node, out SyntaxKind chain)
    {
        var parent = node.Ancestors().First(above => above is not ParenthesizedExpressionSyntax);
        chain = parent.Kind();
        if (node is ParenthesizedExpressionSyntax)
            return false;
        if (chain is LogicalAndExpression or LogicalOrExpression)
            return node.Kind() != chain;
        if (parent is ConditionalExpressionSyntax choice && choice.Condition.Contains(node))
            return !Regex.IsMatch($"{choice.WhenTrue}\n{choice.WhenFalse}", @"^\$?""(""|.*\p{IsCJKUnifiedIdeographs})", RegexOptions.Multiline);
        return parent is IfStatementSyntax or WhenClauseSyntax
            || (node is BinaryExpressionSyntax or IsPatternExpressionSyntax && chain != LogicalNotExpression);
    }

    private static bool HasEffect(SyntaxNode node) => DeclaresVariable(node) || Regex.IsMatch(node.ToString(), @"\+\+|--|\bawait\b|\bRead\w*\(| [-+]?= ");

    private static bool IsComputedOnce(SyntaxNode node) =>
        node.Ancestors().FirstOrDefault(above => above is LambdaExpressionSyntax or ArrowExpressionClauseSyntax or BlockSyntax or MemberDeclarationSyntax)
            is MemberDeclarationSyntax member
        && (member.Modifiers.Any(StaticKeyword) || member.Modifiers.Any(ConstKeyword));
}

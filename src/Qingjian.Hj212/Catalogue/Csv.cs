using System.Reflection;
using Microsoft.VisualBasic.FileIO;

namespace Qingjian.Hj212;

/// <summary>Reads the tables this library ships (comma, double quotes, header row).</summary>
internal static class Csv
{
    internal static IEnumerable<string[]> Rows(string resource)
    {
        using var stream = Assembly.GetExecutingAssembly().GetManifestResourceStream(resource)
            ?? throw new InvalidOperationException($"table {resource} is not in the assembly");
        using var parser = new TextFieldParser(stream) { Delimiters = [","], TrimWhiteSpace = false };
        parser.ReadLine();
        while (parser.ReadFields() is { } cells)
            yield return cells;
    }
}

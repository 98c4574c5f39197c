using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>Reads the text fields of the server's answers.</summary>
internal static class JsonFields
{
    /// <summary>Empty for null.</summary>
    public static string Text(this JsonElement row, string field) => row.GetProperty(field).GetString() ?? "";

    public static bool Says(this JsonElement row, string field, string words) => row.Text(field).Contains(words, StringComparison.Ordinal);
}

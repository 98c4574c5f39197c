using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Cases.ImportedHistory;

internal static class ImportedDecisions
{
    /// <summary>The ids of the imported decisions that a search finds, the oldest first.</summary>
    public static async Task<List<string>> FindImportedDecisions(this HttpClient reader, string words) =>
        [.. (await reader.Read($"/api/past?state=decision&sort=day&q={words}")).Each("items", "id")];

    /// <summary>Their fines in yuan, as their cases show them.</summary>
    public static async Task<List<decimal?>> ReadImportedFines(this HttpClient reader, string words)
    {
        List<decimal?> fines = [];
        foreach (var id in await reader.FindImportedDecisions(words))
        {
            var fine = (await reader.Read($"/api/cases/{id}")).GetProperty("case").GetProperty("decision").GetProperty("penalty").GetProperty("fine");
            fines.Add(System.Text.Json.JsonSerializer.Deserialize<decimal?>(fine));
        }
        return fines;
    }
}

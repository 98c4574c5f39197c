using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Staff.Training;

internal static class TrainingSteps
{
    public static Task<JsonElement> Look(this HttpClient who, string path) => who.GetAsync(path).Done();

    /// <summary>Sends a form and answers the address of what it made.</summary>
    public static async Task<string> Begin(this HttpClient who, string list, object form) => $"{list}/{(await who.PostAsJsonAsync(list, form).Done()).Id()}";

    public static string IdIn(string path) => path[(path.LastIndexOf('/') + 1)..];

    public static async Task<string> StateOf(this HttpClient who, string thing) => (await who.Look(thing)).GetProperty("thing").Text("state");
}

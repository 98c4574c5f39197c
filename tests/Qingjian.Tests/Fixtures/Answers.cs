using System.Text.Json;
using Shouldly;

namespace Qingjian.Tests.Fixtures;

/// <summary>Reads what the program answers. An answer of the other kind fails the test, in the words of the program.</summary>
internal static class Answers
{
    /// <summary>The body of a call that succeeded; undefined where it has none.</summary>
    public static async Task<JsonElement> Done(this Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(text);
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    public static async Task<(int Status, JsonElement Problem)> Refused(this Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        answer.IsSuccessStatusCode.ShouldBeFalse();
        return ((int)answer.StatusCode, JsonElement.Parse(await answer.Content.ReadAsStringAsync()));
    }

    /// <summary>The code with which a call was refused.</summary>
    public static async Task<string> Code(this Task<HttpResponseMessage> call) => (await call.Refused()).Problem.Text("code");

    public static Task<JsonElement> Read(this HttpClient who, string path) => who.GetAsync(path).Done();

    public static string Text(this JsonElement row, string field) => row.GetProperty(field).GetString()!;

    public static string Id(this JsonElement saved) => saved.Text("id");

    /// <summary>One text of each element of a list in an answer.</summary>
    public static List<string> Each(this JsonElement answer, string list, string field) =>
        [.. answer.GetProperty(list).EnumerateArray().Select(item => item.Text(field))];

    /// <summary>Adds a name to the register of departments, from which the pages let one choose.</summary>
    public static async Task Registers(this HttpClient who, string name)
    {
        using var answer = await who.PostAsJsonAsync("/api/departments", new { name });
        if (!answer.IsSuccessStatusCode)
            (await Task.FromResult(answer).Code()).ShouldBe("department-known");
    }
}

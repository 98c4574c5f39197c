using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Sends lists up as the import page does.</summary>
internal static class Lists
{
    /// <summary>A table of complaints that lacks the day of receipt, with that column.</summary>
    public static byte[] WithDayOfReceipt(string path) =>
        System.Text.Encoding.UTF8.GetBytes(string.Join('\n', File.ReadAllLines(path).Select((line, at) => $"{line},{(at == 0 ? "收到时间" : "2026-03-02")}")));

    /// <summary>Looks at the columns first and accepts what is proposed or said to be likely, as a person does.</summary>
    /// <param name="client">Who sends it.</param>
    /// <param name="kind">Kind of list.</param>
    /// <param name="content">The list as csv.</param>
    /// <param name="changes">Rows about what is stored already change it.</param>
    public static Task<JsonElement> AsPage(HttpClient client, string kind, string content, bool changes = false) =>
        AsPage(client, kind, Encoding.UTF8.GetBytes(content), "表.csv", new() { ["changes"] = changes ? "true" : "false" });

    public static async Task<JsonElement> AsPage(HttpClient client, string kind, byte[] content, string name, Dictionary<string, string> fields)
    {
        var seen = await client.PostAsync($"/api/imports/{kind}/columns", Form(content, name)).Done();
        if (!seen.GetProperty("fits").GetBoolean())
        {
            fields["head"] = seen.GetProperty("head").GetRawText();
            fields["mapping"] = JsonSerializer.Serialize(
                seen.GetProperty("headings")
                    .EnumerateArray()
                    .Select(h => new
                    {
                        at = h.GetProperty("at").GetInt32(),
                        column = h.GetProperty("column").GetString() ?? h.GetProperty("likely").GetString(),
                    })
            );
        }
        return await Upload(client, kind, content, name, fields);
    }

    public static Task<JsonElement> Upload(HttpClient client, string kind, string content) => Upload(client, kind, Encoding.UTF8.GetBytes(content), "表.csv");

    public static Task<JsonElement> Upload(HttpClient client, string kind, byte[] content, string name, Dictionary<string, string>? fields = null) =>
        client.PostAsync($"/api/imports/{kind}", Form(content, name, fields)).Done();

    public static MultipartFormDataContent Form(byte[] content, string name, Dictionary<string, string>? fields = null)
    {
        var part = new ByteArrayContent(content);
        part.Headers.ContentType = new MediaTypeHeaderValue("application/octet-stream");
        var form = new MultipartFormDataContent { { part, "file", name } };
        foreach (var (field, value) in fields ?? [])
            form.Add(new StringContent(value), field);
        return form;
    }

    /// <summary>Answers that the unread columns, if any are asked about, change nothing.</summary>
    public static async Task<JsonElement> WithoutUnread(this HttpClient client, JsonElement batch)
    {
        var answers = (
            from doubt in batch.GetProperty("doubts").EnumerateArray()
            where doubt.GetProperty("column").GetInt32() < 0
            let options = doubt.GetProperty("options")
            select new
            {
                column = -1,
                typed = doubt.GetProperty("typed"),
                options,
                chosen = options[0],
            }
        ).ToList();
        return answers.Count == 0 ? batch : await client.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/settle", new { answers }).Done();
    }

    /// <summary>Takes the good rows in; the answer tells what is left.</summary>
    public static Task<JsonElement> TakeIn(this HttpClient client, JsonElement batch) =>
        client.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();

    /// <summary>Each fault as 行3 监测时间：….</summary>
    public static List<string> Faults(JsonElement batch)
    {
        var columns = batch.GetProperty("columns").EnumerateArray().Select(column => column.GetString()).ToList();
        return
        [
            .. batch
                .GetProperty("rows")
                .EnumerateArray()
                .SelectMany(row =>
                    row.GetProperty("faults")
                        .EnumerateArray()
                        .Select(fault =>
                            $"行{row.GetProperty("number")} {columns.ElementAtOrDefault(fault.GetProperty("column").GetInt32())}：{fault.GetProperty("message")}"
                        )
                ),
        ];
    }
}

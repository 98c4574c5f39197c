using System.Text;
using System.Text.Json;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;

namespace Qingjian.Tests.Exchange.Upward;

/// <summary>Reporting upward as the pages do it.</summary>
internal static class UpwardSteps
{
    public static Task<JsonElement> Look(this HttpClient who, string path) => who.GetAsync(path).Done();

    /// <returns>Address of the batch.</returns>
    public static async Task<string> Batch(this HttpClient who, string form) =>
        $"/api/upward-batches/{(await who.PostAsJsonAsync("/api/upward-batches", new { form }).Done()).Id()}";

    public static Task<string> NoBatch(this HttpClient who, string form) => who.PostAsJsonAsync("/api/upward-batches", new { form }).Code();

    public static async Task Send(this HttpClient who, string batch, string act = "send")
    {
        await who.Take(batch, "seal").Done();
        await who.Take(batch, act).Done();
    }

    public static async Task<List<JsonElement>> RowsOf(this HttpClient who, string batch) =>
        [.. (await who.Look($"{batch}/rows?size=200")).GetProperty("items").EnumerateArray()];

    /// <summary>Title, cause, state and faults of each row.</summary>
    public static async Task<List<string>> Lines(this HttpClient who, string batch) =>
        (await who.RowsOf(batch)).ConvertAll(row =>
            $"{row.Text("title")} {row.Text("cause")} {row.Text("state")} {string.Join('；', row.GetProperty("faults").EnumerateArray())}".TrimEnd()
        );

    /// <summary>The rows of a table that is handed out, headings first, with bars between the cells.</summary>
    public static async Task<List<string>> Table(this HttpClient who, string path)
    {
        using var file = new MemoryStream(await who.GetByteArrayAsync(path));
        SheetReader.Read(file).Try(out var rows, out var why).ShouldBeTrue(why?.Message);
        return [.. rows.Select(row => string.Join('|', row.Cells).TrimEnd('|'))];
    }

    /// <summary>Uploads a platform's receipt, agrees to the columns that are proposed, and names its form.</summary>
    public static Task<JsonElement> Receipt(this HttpClient who, string form, string csv) =>
        Lists.AsPage(who, "receipts", Encoding.UTF8.GetBytes(csv), "回执.csv", new() { ["given"] = JsonSerializer.Serialize(new { 报表 = form }) });

    /// <summary>What the page of a matter shows of its refusals.</summary>
    public static async Task<List<JsonElement>> Returned(this HttpClient who, string matter) =>
        [.. (await who.Look($"/api/returned-rows/of/{matter}")).EnumerateArray()];

    public static async Task<string[]> Stored(this HttpClient who, byte[] content, string name) =>
        [(await who.PostAsync("/api/files", Lists.Form(content, name)).Done()).Id()];

    public static Task<HttpResponseMessage> AddForm(this HttpClient who, string name, string subject, string csv) =>
        who.AddForm(name, subject, Encoding.UTF8.GetBytes(csv), "报表.csv");

    public static async Task<HttpResponseMessage> AddForm(this HttpClient who, string name, string subject, byte[] sheet, string file) =>
        await who.PostAsJsonAsync(
            "/api/upward-forms",
            new
            {
                name,
                subject,
                source = "演示省厅通知",
                dateFormat = "yyyy/MM/dd",
                fileIds = await who.Stored(sheet, file),
            }
        );

    /// <summary>Registers or changes sources, each as name, division and address; none has a credit code.</summary>
    public static async Task Sources(this HttpClient engineer, params string[] rows)
    {
        var list = $"企业名称,区划代码,地址,行业代码,无代码\n{string.Join('\n', rows.Select(row => $"{row},3011,是"))}";
        var checkedList = await Lists.AsPage(engineer, "enterprises", list, changes: true);
        Lists.Faults(checkedList).ShouldBeEmpty();
        await engineer.TakeIn(checkedList);
    }
}

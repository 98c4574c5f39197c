using System.IO.Compression;
using System.Text.Json.Serialization;

namespace Qingjian.Exchange.Packages;

/// <summary>A Frictionless tabular data package in a zip, written as its rows are read. The description is written last, so a package that has it is
/// complete.</summary>
internal static class DataPackage
{
    private static readonly JsonSerializerOptions Json = new(StoredJson.Options)
    {
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <param name="origin">Which rows these are, in words.</param>
    public static async Task Write(Stream target, PackageHead head, IAsyncEnumerable<object?[]> rows, string origin, DateTimeOffset now, CancellationToken ct)
    {
        var count = 0;
        await using var zip = await ZipArchive.CreateAsync(target, ZipArchiveMode.Create, leaveOpen: true, null, ct);
        // No byte order mark: readers of data packages take it for a part of the first heading.
        await using (var csv = new StreamWriter(await OpenEntry($"{head.Key}.csv"), new UTF8Encoding(false), 1 << 16) { NewLine = "\r\n" })
        {
            await csv.WriteLineAsync(string.Join(',', head.Columns.Select(column => column.Name)));
            await foreach (var cells in rows.WithCancellation(ct))
            {
                await csv.WriteLineAsync(string.Join(',', cells.Select(FormatCell)));
                count++;
            }
        }
        await using var description = await OpenEntry("datapackage.json");
        await JsonSerializer.SerializeAsync(description, Describe(head, count, origin, now), Json, ct);

        Task<Stream> OpenEntry(string name)
        {
            var entry = zip.CreateEntry(name, CompressionLevel.Fastest);
            entry.LastWriteTime = now;
            return entry.OpenAsync(ct);
        }
    }

    private static object Describe(PackageHead head, int rows, string origin, DateTimeOffset now) =>
        new
        {
            Profile = "tabular-data-package",
            Name = $"qingjian-{head.Key}",
            head.Title,
            Description = head.Description + origin,
            Created = FormatCell(now),
            TimeZone = "Asia/Shanghai",
            Resources = new[]
            {
                new
                {
                    Profile = "tabular-data-resource",
                    Name = head.Key,
                    head.Title,
                    Path = $"{head.Key}.csv",
                    Format = "csv",
                    Mediatype = "text/csv",
                    Encoding = "utf-8",
                    Rows = rows,
                    Schema = new { Fields = head.Columns.Select(Describe), MissingValues = new[] { string.Empty } },
                },
            },
        };

    private static object Describe(PackageColumn column) =>
        new
        {
            column.Name,
            column.Title,
            column.Type,
            Format = column.Type is ColumnType.Datetime ? "%Y-%m-%dT%H:%M:%S%z" : null,
            Description = column.Description is "" ? null : column.Description,
            Unit = column.Unit is "" ? null : column.Unit,
        };

    private static string FormatCell(object? value) =>
        value switch
        {
            null or "" => "",
            string text => $"\"{SheetText.ToCsvText(text).Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
            bool yes => yes ? "true" : "false",
            DateOnly day => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            DateTimeOffset at => at.ToOffset(BeijingTime.Offset).ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };
}

using Qingjian.Platform.Files.Sheets;

namespace Qingjian.Tests.Matters.Forms;

/// <summary>Workbooks from text: a line for each row, | between cells, #3 for a cell that became the number 3, @2027-01-02 for one that became a day.</summary>
internal static class Workbook
{
    public const string YesNo = "list_name|name|label\nyn|yes|是\nyn|no|否\nyn|na|不适用";

    public static byte[] Of(string survey, string choices = YesNo, string? settings = "form_title|form_id|version|industries\n砖瓦厂|brick|1|3031")
    {
        using var file = new MemoryStream();
        using (var book = new XlsxBook(file))
            foreach (var (name, text) in new[] { ("survey", survey), ("Choices ", choices), ("settings", settings) }.Where(sheet => sheet.Item2 is not null))
                book.Add(new SheetPlan(name, [20]), text!.Split('\n').Select(line => Array.ConvertAll(line.Split('|'), Cell)));
        return file.ToArray();
    }

    private static SheetCell Cell(string text) =>
        text switch
        {
            "" => new(null),
            ['#', >= '0' and <= '9', ..] => new(decimal.Parse(text[1..], System.Globalization.CultureInfo.InvariantCulture)),
            ['@', ..] => new(DateOnly.Parse(text[1..], System.Globalization.CultureInfo.InvariantCulture)),
            _ => new(text),
        };
}

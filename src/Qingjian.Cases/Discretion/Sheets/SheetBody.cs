using System.Text.Json.Nodes;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Writes what was read of a sheet as the body of a law file.</summary>
internal static class SheetBody
{
    /// <summary>The body with the rounding that the remark prescribes, if it does.</summary>
    public static JsonObject BuildBody(string model, string remark, WrittenFor writtenFor, IEnumerable<JsonObject> factors)
    {
        var body = new JsonObject
        {
            ["model"] = model,
            ["note"] = remark.Length > 0 ? $"原表备注：{remark}" : null,
            ["written_for"] = new JsonObject
            {
                ["figures"] = writtenFor.Figures,
                ["most"] = writtenFor.Most,
                ["of_persons"] = writtenFor.OfPersons,
            },
            ["factors"] = new JsonArray([.. factors]),
        };
        if (SheetRemark.ParseRounding(remark) is { } rounding)
            body["rounding"] = Tables.TableWords.ToRoundingJson(rounding);
        return body;
    }

    /// <param name="index">The factor's zero-based index.</param>
    /// <param name="field">What the values are: percent, grade or band.</param>
    public static JsonObject BuildFactor(int index, string name, IEnumerable<(string Text, JsonNode Value)> grades, string field, bool mayNotApply = false)
    {
        var factor = new JsonObject
        {
            ["id"] = $"F{index + 1}",
            ["name_zh"] = name,
            ["statutory_circumstance"] = "",
            ["multi"] = "max",
            ["required"] = true,
            ["options"] = new JsonArray([
                .. grades.Select(
                    (grade, at) =>
                        new JsonObject
                        {
                            ["id"] = (at + 1).ToString(CultureInfo.InvariantCulture),
                            ["text_zh"] = grade.Text,
                            [field] = grade.Value,
                        }
                ),
            ]),
        };
        // A re-imported sheet is recognised by its text, so a field that older imports lack is written only when it is true.
        if (mayNotApply)
            factor["may_not_apply"] = true;
        return factor;
    }

    /// <summary>The one factor of a table of bands.</summary>
    public static JsonObject BuildBandFactor(string name, IEnumerable<(string Text, FineBand Band)> bands) =>
        BuildFactor(0, name.Length > 0 ? name : "情节", bands.Select(each => (each.Text, (JsonNode)ToJson(each.Band))), "band");

    private static JsonObject ToJson(FineBand band) =>
        new()
        {
            ["least"] = band.Least,
            ["most"] = band.Most,
            ["said"] = band.Said,
        };
}

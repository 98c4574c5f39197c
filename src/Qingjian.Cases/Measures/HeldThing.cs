using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Measures;

/// <summary>One line of the list of what is registered or seized.</summary>
/// <param name="Name">名称.</param>
/// <param name="Quantity">数量 with its unit, e.g. 2台.</param>
/// <param name="Model">型号 or 特征; may be empty.</param>
/// <param name="Place">存放地点.</param>
/// <param name="Sort">For a seizure: one of the categories that the law allows to be seized.</param>
/// <param name="Seal">封条编号; null until it is sealed.</param>
internal sealed partial record HeldThing(string Name, string Quantity, string Model, string Place, string? Sort = null, string? Seal = null)
{
    /// <summary>Most lines of a list.</summary>
    public const int MaxLines = 200;

    /// <summary>Most characters of a cell.</summary>
    public const int MaxCellLength = 200;

    /// <summary>Returns the trimmed list to store, or a refusal that says what is wrong with it.</summary>
    /// <param name="things">As sent.</param>
    /// <param name="article">Article that asks for the list.</param>
    public static Outcome<List<HeldThing>> ValidateList(IReadOnlyList<HeldThing?> things, string article)
    {
        if (things.Count > MaxLines)
            return Refusal.OfField("list-long", "things", $"一份清单不超过{MaxLines}项，请合并同类物品或分开办理。");
        if (things.Count == 0 || things.Any(thing => thing is null || new[] { thing.Name, thing.Quantity, thing.Place }.Any(string.IsNullOrWhiteSpace)))
            return Refusal.OfField("list-missing", "things", $"须当场清点、开具清单（{article}），请逐项写明名称、数量和存放地点。");
        var listed = things.Select(one => new HeldThing(one!.Name.Trim(), one.Quantity.Trim(), one.Model.Trim(), one.Place.Trim(), one.Sort)).ToList();
        if (listed.Exists(thing => new[] { thing.Name, thing.Quantity, thing.Model, thing.Place }.Any(cell => cell.Length > MaxCellLength)))
            return Refusal.OfField("list-long", "things", $"清单的每栏不超过{MaxCellLength}个字，请精简。");
        return listed;
    }

    /// <summary>Whether the two items may be the same: the names match however they are typed, and the models match or one is missing.</summary>
    public bool MayBeSameAs(HeldThing other) =>
        IsSameText(Name, other.Name) && (Model.Length == 0 || other.Model.Length == 0 || IsSameText(Model, other.Model));

    /// <summary>Whether the two items may be the same although one name is longer, such as 潜水泵 and 1号潜水泵.</summary>
    public bool Resembles(HeldThing other) => (Contains(Name, other.Name) || Contains(other.Name, Name)) && MayBeSameAs(other with { Name = Name });

    /// <summary>Whether a text names the item, by its name or its model.</summary>
    public bool IsNamedIn(string text) => Contains(text, Name) || (Model.Length > 0 && Contains(text, Model));

    /// <summary>Whether the item is a place or a fixed installation rather than goods.</summary>
    public bool IsPremises() => Sort is "场所" or "设施";

    /// <summary>Takes an amount off the line: 4 of 10桶 are 4桶, and 6桶 are left.</summary>
    /// <param name="amount">In the unit of <see cref="Quantity"/>; null for all of it.</param>
    /// <returns>Left is null if nothing remains. The whole result is null if the quantity is not a number with a unit, or does not cover the amount.</returns>
    public (HeldThing Taken, HeldThing? Left)? Split(decimal? amount)
    {
        if (amount is not { } taken)
            return (this, null);
        if (QuantityPattern().Match(UserInput.ToHalfWidth(Quantity)) is not { Success: true } quantityMatch)
            return null;
        var all = decimal.Parse(quantityMatch.Groups[1].Value, CultureInfo.InvariantCulture);
        return taken == all ? (this, null)
            : taken > 0 && taken < all && decimal.Round(taken, 6) == taken ? (WithQuantity(taken), WithQuantity(all - taken))
            : null;

        HeldThing WithQuantity(decimal some) =>
            this with
            {
                Quantity = some.ToString("0.######", CultureInfo.InvariantCulture) + quantityMatch.Groups[2].Value,
            };
    }

    /// <summary>A list in one line, e.g. 水泵2台、台账3本.</summary>
    public static string FormatLine(IEnumerable<HeldThing> things) => string.Join("、", things.Select(thing => thing.Name + thing.Quantity));

    /// <summary>Converts the line to the material shown beside a review item.</summary>
    public ItemMaterial ToItemMaterial() =>
        new(Name + Quantity, Text: string.Join("，", new[] { Sort, Model, $"存放于{Place}", Seal }.Where(part => part is { Length: > 0 })));

    /// <summary>A list as papers print it; with the numbers of the seals once there are any.</summary>
    public static DataTable Table(IReadOnlyList<HeldThing> things)
    {
        int[] widths = things.Any(thing => thing.Seal is not null) ? [8, 22, 11, 19, 22, 18] : [8, 28, 12, 24, 28];
        var rows = things
            .Select(
                (thing, at) => new[] { $"{at + 1}", thing.Name, thing.Quantity, thing.Model.Length > 0 ? thing.Model : "无", thing.Place, thing.Seal ?? "" }
            )
            .Prepend(["序号", "名称", "数量", "型号、特征", "存放地点", "封条编号"]);
        return new(widths, [.. rows.Select(row => row[..widths.Length])], widths.Length);
    }

    private static bool IsSameText(string one, string other) => CodeText.Normalise(one, out _) == CodeText.Normalise(other, out _);

    private static bool Contains(string text, string part) =>
        CodeText.Normalise(text, out _).Contains(CodeText.Normalise(part, out _), StringComparison.Ordinal);

    [GeneratedRegex(@"^([0-9]{1,12}(?:\.[0-9]{1,6})?)\s*([^0-9]*)$")]
    private static partial Regex QuantityPattern();
}

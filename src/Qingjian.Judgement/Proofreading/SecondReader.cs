using Qingjian.Judgement.Proofreading.Checks;
using Qingjian.Judgement.Proofreading.Reading;

namespace Qingjian.Judgement.Proofreading;

/// <summary>文书核查: reads a notice or a decision from its text, and checks it against the rules that the bureau's own cases obey.</summary>
/// <param name="book">The law files.</param>
/// <param name="shelf">The words of the statutes.</param>
public sealed class SecondReader(Rulebook book, IStatuteShelf shelf)
{
    /// <summary>Characters of one paper: some fifty printed pages.</summary>
    public const int MaxLength = 30_000;

    /// <summary>Violations in one paper.</summary>
    public const int MaxCharges = 20;

    /// <summary>What the text says, or why it is no paper that can be checked.</summary>
    public Outcome<PaperReading> Read(string text)
    {
        if (text.Length > MaxLength)
            return Refusal.Of("paper-too-long", $"一份文书不能超过{MaxLength / 10_000}万字。请将每份文书单独存为一个文件，并删去附件。");
        var plain = new FlatText(text);
        return PaperHead.KindOf(plain).Try(out var kind, out var why) ? new PaperScan(plain, kind, shelf).Reading : why;
    }

    /// <summary>What is wrong with a paper.</summary>
    /// <param name="text">Its text.</param>
    /// <param name="reading">As <see cref="Read"/> gave it, or as a person corrected it.</param>
    /// <param name="division">Code of the area, for local rules.</param>
    /// <param name="today">Used as the date of an undated draft.</param>
    public PaperReport Check(string text, PaperReading reading, string division, DateOnly today)
    {
        var proof = new Proof(new PaperScan(new FlatText(text), reading.Kind, shelf), reading, book, shelf, division, today);
        var charges = reading.Charges.Select(charge => new ChargeInLaw(proof, charge)).ToList();
        foreach (var charge in charges)
            if (LawInForceCheck.CheckCharge(proof, charge) && ArticleCheck.CheckCharge(proof, charge))
                OldAndNewCheck.Run(proof, charge);
        FineCheck.Run(proof, charges);
        OperativeCheck.Run(proof, charges);
        HearingCheck.Run(proof);
        DayCheck.Run(proof);
        RemedyCheck.Run(proof);
        ProcedureLawCheck.Run(proof);
        ContentCheck.Run(proof);
        return proof.Report();
    }

    /// <summary>Articles as a person types them, in the form of <see cref="ReadCharge"/>; null where no law with an article can be read.</summary>
    public string? ParseArticles(string typed) =>
        shelf.CitedIn(new FlatText(typed).Plain).Where(cited => cited.Places.Count > 0).ToList() is [_, ..] all && all.TrueForAll(cited => cited.Law.Length > 0)
            ? ChargeReader.FormatPlaces(all)
            : null;

    /// <summary>The last day that the facts give for the act, if their wording rules out that it ended on the given day; else null.</summary>
    public static DateOnly? FindConflictingEnd(string facts, DateOnly ended) =>
        new DayReader(new FlatText($"{DayReader.NormaliseDates(facts).TrimEnd()}。")).FindConflictingEnd(ended);

    /// <summary>The text with stars in the middle of each identity number. Every character keeps its position.</summary>
    public static string MaskIdentityNumbers(string text)
    {
        var (plain, characters) = (new FlatText(text), text.ToCharArray());
        foreach (var number in PaperHead.IdentityNumbers(plain))
        {
            var hidden = plain.ToOriginalStretch(number.Start + 6, number.End - 4);
            for (var at = hidden.Start; at < hidden.End; at++)
                characters[at] = char.IsWhiteSpace(characters[at]) ? characters[at] : '*';
        }
        return new(characters);
    }
}

using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Choosing;
using Qingjian.Matters.Inquiry;
using Qingjian.Platform.Datasets;

namespace Qingjian.Cases.Quality.Tallies;

/// <summary>A case as datasets count it.</summary>
/// <param name="Tally">Null in the minutes before the first is made.</param>
internal sealed record CountedCase(
    string Title,
    string Path,
    string Division,
    DateOnly? Day,
    Member Agency,
    Member Source,
    Member Cause,
    CaseState State,
    CaseTally? Tally
) : HandledRow(Title, Path, Division, Day)
{
    public static readonly IReadOnlyList<Dimension> Dimensions =
    [
        Dimension.One<CountedCase>("agency", "办案机关", row => row.Agency),
        Unit,
        Level,
        Dimension.One<CountedCase>("source", "案件来源", row => row.Source),
        Dimension.One<CountedCase>("cause", "违法行为", row => row.Cause),
        Dimension.One<CountedCase>("state", "状态", row => Member.Word<CaseState>(row.State)),
    ];

    /// <summary>Its days exceed the time that the law gives before any extension; null where the dataset does not ask.</summary>
    public bool? Lengthy { get; init; }

    /// <summary>It was decided after the last day of its clock, extensions and pauses heeded; null likewise.</summary>
    public bool? Late { get; init; }

    /// <summary>Some cases, each on its day of filing or of decision.</summary>
    public static Task<IReadOnlyList<CountedRow>> Of(IQueryable<Case> cases, bool decided, MattersDb db, InquiryLaw law, CancellationToken stop)
    {
        var words = law.Sources(db.Today);
        return cases
            .LeftJoin(
                db.Set<CaseTally>(),
                file => file.Id,
                tally => tally.Id,
                (file, tally) =>
                    new
                    {
                        file.Id,
                        file.Number,
                        file.Title,
                        file.Division,
                        file.EnterpriseId,
                        file.FiledOn,
                        file.Agency,
                        file.SourceCode,
                        file.CauseCode,
                        file.CauseName,
                        file.State,
                        file.Roles,
                        Tally = tally,
                    }
            )
            .AsNoTracking()
            .ToCounted(
                file => new CountedCase(
                    $"{file.Number} {file.Title}",
                    $"/cases/{file.Id}",
                    file.Division,
                    decided ? file.Tally!.DecidedOn : file.FiledOn,
                    new(file.Agency.Id, file.Agency.ShortName),
                    words.Counted(file.SourceCode),
                    new(file.CauseCode, file.CauseCode == TypedBasis.Code ? $"目录以外{TypedBasis.Mark}" : file.CauseName),
                    file.State,
                    file.Tally
                )
                {
                    EnterpriseId = file.EnterpriseId,
                    Officers = Investigators(file.Roles),
                },
                stop
            );
    }
}

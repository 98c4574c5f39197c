namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>Which evidence of a case proves which element, as its officers said last.</summary>
internal sealed class EvidenceLinks : IDivisionScoped
{
    /// <summary>The id of the case.</summary>
    public required string Id { get; init; }
    public required string Division { get; init; }
    public IReadOnlyList<EvidenceLink> Links { get; set; } = [];

    /// <summary>The ordinal of the last piece of evidence that the officers had seen when they ticked; 0 if unknown.</summary>
    public int Seen { get; set; }

    /// <summary>One for each monitoring report whose sampling was entered.</summary>
    public IReadOnlyList<Sampling> Samplings { get; set; } = [];

    /// <summary>Loads the case's row for editing, or adds a new row if there is none.</summary>
    public static async Task<EvidenceLinks> FindOrAdd(CaseWork work) =>
        await work.Db.Set<EvidenceLinks>().SingleOrDefaultAsync(each => each.Id == work.Case.Id, work.Cancellation)
        ?? work.Db.Add(new EvidenceLinks { Id = work.Case.Id, Division = work.Case.Division }).Entity;

    /// <summary>Removes the ticks of a violation that was dropped from the case, and renumbers those of later violations.</summary>
    public void RemoveViolation(int violation) =>
        Links = [
            .. from link in Links
            let element = ViolationElement.Parse(link.ElementId)
            where element.Violation != violation
            select element.Violation < violation ? link : link with { ElementId = ViolationElement.IdOf(element.Code, element.Violation - 1) },
        ];
}

/// <summary>One piece of evidence proves one element.</summary>
internal sealed record EvidenceLink(string ElementId, string EvidenceId);

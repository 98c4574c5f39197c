using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>Checks that each note from a phone has the text that was entered in the evidence log.</summary>
internal sealed class KeptNotes(MattersDb db) : IKeptEvidence
{
    public Task Check(RowCheck check, CancellationToken ct) =>
        check.CheckEachRow(
            "matters_notebook_note",
            db.Set<NotebookNote>().OrderBy(note => note.NotebookId).ThenBy(note => note.N),
            note => $"{note.NotebookId}/{note.N}",
            (note, place) =>
            {
                var subject = $"notebook/{note.NotebookId}";
                check.CheckDigest(place, subject, "手机记录", Encoding.UTF8.GetBytes(note.Text), note.Sha256);
                return check.CheckEntered(place, subject, "手机记录", note.Sha256, note.NotebookId, ct);
            },
            ct
        );
}

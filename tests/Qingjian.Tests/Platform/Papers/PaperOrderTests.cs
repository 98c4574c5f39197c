using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

[Trait("run", "full")]
public sealed class PaperOrderTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_paper_that_is_issued_after_the_clock_was_set_back_is_the_newest()
    {
        await Issue("first");
        host.Clock.Set(host.Clock.GetUtcNow().AddMinutes(-30));
        await Issue("second");
        var papers = await host.InScope(all => all.GetRequiredService<PlatformDb>().Set<Paper>().NewestFirst().ToListAsync());
        papers.Select(paper => paper.Id).ShouldBe(["second", "first"]);
        papers.OldestFirst().Select(paper => paper.Id).ShouldBe(["first", "second"]);
    }

    private Task<bool> Issue(string id) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<PlatformDb>();
            db.Add(
                new Paper
                {
                    Id = id,
                    OwnerType = "case",
                    OwnerId = "one",
                    Division = "611002",
                    Code = "DOC02",
                    Title = id,
                    Content = "[]",
                    ContentSha256 = "",
                    TemplateVersion = "",
                    DocxSha256 = "",
                    IssuedAt = db.Now,
                    IssuedBy = "",
                    IssuedByName = "",
                }
            );
            await db.Commit(new AuditRecord("test.issue", "paper", id, "测试"), default);
            return true;
        });
}

using System.Diagnostics;
using System.Text.Json;
using Qingjian.Evidence.Bundles;
using Shouldly;

namespace Qingjian.Tests.Evidence.Bundles;

/// <summary>Lets the script of the verification page check bundles, all in one run of Node.</summary>
internal static class PageScript
{
    // Runs the very text that stands in the page, without the part that touches the document.
    private const string Runner = """
        import { readFileSync } from 'node:fs'
        const [, , page, list] = process.argv
        const html = readFileSync(page, 'utf8')
        const script = html.slice(html.indexOf('<script type="module">') + 22, html.indexOf('const VERDICTS'))
        const checkBundle = new Function(script + '\nreturn checkBundle')()
        for (const [file, ...keys] of JSON.parse(readFileSync(list, 'utf8'))) {
          const report = await checkBundle(new Blob([readFileSync(file)]), keys)
          console.log(JSON.stringify(report))
        }
        """;

    /// <returns>The report of each.</returns>
    public static async Task<IReadOnlyList<JsonElement>> Check(IReadOnlyList<(byte[] Bundle, string[] Keys)> cases)
    {
        using var folder = new TemporaryFolder();
        var page = Path.Combine(folder, "page.html");
        var runner = Path.Combine(folder, "run.mjs");
        var list = Path.Combine(folder, "list.json");
        await File.WriteAllTextAsync(page, VerificationPage.Html);
        await File.WriteAllTextAsync(runner, Runner);
        var lines = new List<string[]>();
        for (var i = 0; i < cases.Count; i++)
        {
            var file = Path.Combine(folder, $"{i}.zip");
            await File.WriteAllBytesAsync(file, cases[i].Bundle);
            lines.Add([file, .. cases[i].Keys]);
        }
        await File.WriteAllTextAsync(list, JsonSerializer.Serialize(lines));

        var said = await Node(runner, page, list);
        said.Length.ShouldBe(cases.Count);
        return [.. said.Select(line => JsonSerializer.Deserialize<JsonElement>(line))];
    }

    private static async Task<string[]> Node(params string[] args)
    {
        var node = await Process.RunAndCaptureTextAsync("node", args);
        node.ExitStatus.ExitCode.ShouldBe(0, node.StandardError);
        return node.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}

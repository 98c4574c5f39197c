using System.Diagnostics;
using System.Globalization;
using Qingjian.Hj212.Fuzz;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Bench;

/// <summary>Fifty million damaged packets: no exception, progress always, at most 64 KB allocated for each.</summary>
internal static class ParserFuzz
{
    private const long MaxBytes = 64 * 1024;

    internal static int Run(string[] args)
    {
        var rounds = args.Length > 1 ? long.Parse(args[1], CultureInfo.InvariantCulture) : 50_000_000;
        var seed = args.Length > 2 ? int.Parse(args[2], CultureInfo.InvariantCulture) : 212;
        var lack = SharedData.Lack(Seeds.Collected);
        if (lack is not null)
            Console.WriteLine($"SKIPPED the collected packets among the seeds: {lack}");
        var mutations = new Mutations([.. lack is null ? Seeds.All() : Seeds.Own], seed);
        var subject = new Subject();
        subject.WarmUp(Seeds.Own[0]);
        var (watch, slowest) = (Stopwatch.StartNew(), new Slowest(tries: 5));
        for (long i = 1; i <= rounds; i++)
        {
            var input = mutations.Next();
            try
            {
                var began = Stopwatch.GetTimestamp();
                subject.Run(input);
                slowest.Note(began, () => subject.Run(input));
            }
            catch (Exception e)
            {
                Console.WriteLine($"round {i}, seed {seed}: {e}");
                Console.WriteLine($"input, to be saved in fuzz_seeds.txt: {Convert.ToHexString(input.Span)}");
                return 1;
            }
            if (i % 5_000_000 == 0 || i == rounds)
                Console.WriteLine(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{i:N0} inputs in {watch.Elapsed.TotalSeconds:F0} s, {subject.Frames:N0} frames and {subject.Packets:N0} packets got through, worst "
                            + $"allocation {subject.WorstAllocation:N0} bytes, the slowest in {slowest.Time.TotalMilliseconds:F1} ms"
                    )
                );
        }
        if (subject.WorstAllocation <= MaxBytes)
            return 0;
        Console.WriteLine($"an input cost more than {MaxBytes} bytes");
        return 1;
    }
}

using System.Diagnostics.Metrics;
using Qingjian.Monitoring.Ingestion.Gateway;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

public sealed class GatewayDurationTests
{
    [Fact]
    public void The_times_of_storing_and_of_answering_are_measured_in_seconds_under_their_own_names()
    {
        var thread = Environment.CurrentManagedThreadId;
        List<(string, double)> measured = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Name == "Qingjian.Gateway")
                listener.EnableMeasurementEvents(instrument);
        };
        // The gateways of other tests measure under the same names, on their own threads.
        listener.SetMeasurementEventCallback<double>(
            (instrument, value, _, _) =>
            {
                if (Environment.CurrentManagedThreadId == thread)
                    measured.Add((instrument.Name, value));
            }
        );
        listener.Start();
        using var health = new GatewayHealth();

        health.CountCommit(3, TimeSpan.FromMilliseconds(250));
        health.RecordWait(TimeSpan.FromSeconds(2));

        measured.ShouldBe([("qingjian.gateway.commit.duration", 0.25), ("qingjian.gateway.answer.duration", 2)]);
    }
}

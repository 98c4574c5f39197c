// Four matters from their first sign to their last paper, through every hand. They go one after the other, for they share officers.
import complaintToReward from './matters/complaint-to-reward.mjs'
import drawToPolice from './matters/draw-to-police.mjs'
import exceedanceToInstalments from './matters/exceedance-to-instalments.mjs'
import riverToDamages from './matters/river-to-damages.mjs'
import { inOrder } from './stations.mjs'

// A draw waits for a value that nobody knows when its lists are sealed. That minute passes during the other matters.
const [sealing, ...drawing] = drawToPolice

inOrder([sealing, ...exceedanceToInstalments, ...complaintToReward, ...drawing, ...riverToDamages])

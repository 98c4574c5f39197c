<script setup lang="ts">
import { onActivated, ref } from 'vue'
import { perform as attempt } from '../feedback'
import { plainText } from '../format'
import BulkBar from './BulkBar.vue'
import BulkResult from './BulkResult.vue'
import { useBulkAction, type Picked } from './useBulkAction'

/** One button for a group of entities. Where all allow the action and it needs no input, a click takes it; otherwise a dialog shows which allow it and why the
 * others do not. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  things: readonly Picked[] | (() => Promise<readonly Picked[]>)
  word: string
  /** Name of the action or chain; without it the usual next action. */
  act?: string
}>()
const emit = defineEmits<{ done: [] }>()

const many = useBulkAction({ act: () => props.act, done: onDone })
const group = ref<readonly Picked[]>([])
const open = ref(false)
const busy = ref(false)
let isReading = false
onActivated(() => { if (isReading) [isReading, open.value] = [false, true] })

function onDone() {
  group.value = many.things
  if (group.value.length === 0) open.value = false
  emit('done')
}

function leave() { [isReading, open.value] = [true, false] }

async function takeOrAsk() {
  busy.value = true
  await attempt(async () => {
    group.value = typeof props.things === 'function' ? await props.things() : props.things
    many.clear()
    many.tick(group.value)
    await many.check()
    const offer = many.chosen
    const isWantedAct = props.act === undefined || offer?.act === props.act
    if (isWantedAct && offer?.asks === 'nothing' && offer.readFirst.length === 0 && many.can.length === group.value.length) await (await many.take()).ended
    open.value = many.things.length > 0
  })
  busy.value = false
}
</script>

<template>
  <el-button v-bind="$attrs" :loading="busy" @click.stop="takeOrAsk">
    {{ busy && many.progress ? `${many.progress.passed} / ${many.progress.total}` : word }}
  </el-button>
  <el-button v-if="busy && many.progress" link @click.stop="many.stop()">停止</el-button>
  <el-dialog v-model="open" :title="word" width="min(960px, 94vw)" top="5vh" append-to-body :close-on-click-modal="false" :show-close="!many.running"
    :close-on-press-escape="!many.running">
    <ul class="things">
      <li v-for="thing in group" :key="thing.id">
        <el-checkbox :model-value="many.has(thing.id)" :aria-label="`选择${thing.name}`" @change="on => many.tick([thing], Boolean(on))" />
        <RouterLink v-if="thing.path" :to="thing.path" class="name" @click="leave">{{ plainText(thing.name) }}</RouterLink>
        <span v-else class="name">{{ plainText(thing.name) }}</span>
        <BulkResult :verdict="many.verdict(thing.id)" />
      </li>
    </ul>
    <BulkBar :many="many" brief @leave="leave" />
  </el-dialog>
</template>

<style scoped>
.things { max-height: 48vh; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
.things li { display: flex; align-items: center; gap: var(--gap-3); padding: 2px var(--gap-4); border-top: 1px solid var(--line); }
.name { flex: none; width: 48%; }
</style>

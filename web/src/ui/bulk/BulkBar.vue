<script setup lang="ts">
import { ArrowUp, WarningFilled } from '@element-plus/icons-vue'
import { computed, reactive, ref, watch } from 'vue'
import RequestForm from '../RequestForm.vue'
import { perform } from '../feedback'
import { plainText } from '../format'
import type { NotDone } from './offers'
import type { Many, Picked } from './useBulkAction'

/** The bar below ticked rows: how many allow the action and why the others do not, one text or form for all of them, and a button that shows the count. */
const props = defineProps<{ many: Many, /** The reasons stand beside the rows already. */ brief?: boolean }>()
const emit = defineEmits<{ /** A link to one of the things was followed. */ leave: [] }>()
defineSlots<{ /** Beside the count. */ about?: () => unknown, /** Further buttons. */ default?: () => unknown }>()

const MOST_BUTTONS = 2
const MOST_NAMED = 3
const text = ref('')
const lacksReason = ref(false)
const isFormOpen = ref(false)
const readIds = reactive(new Set<string>())

const chosenOffer = computed(() => props.many.chosen)
const total = computed(() => props.many.things.length)
const count = computed(() => props.many.can.length)
const verb = computed(() => `${chosenOffer.value?.word} ${count.value} 项`)
const busy = computed(() => props.many.running || props.many.checking)
const otherOffers = computed(() => props.many.offers.filter(offer => offer !== chosenOffer.value))
const buttonOffers = computed(() => otherOffers.value.filter(offer => offer.can.length > 0 && !offer.usual).slice(0, MOST_BUTTONS))
const menuOffers = computed(() => otherOffers.value.filter(offer => !buttonOffers.value.includes(offer)))
const readFirst = computed(() => props.many.things.filter(thing => chosenOffer.value?.readFirst.includes(thing.id)))
/** Entities that are refused with the same message share one row. */
const refusals = computed(() => {
  const groups = new Map<string, { refusal: NotDone, things: Picked[] }>()
  for (const thing of props.many.things) {
    const refusal = props.many.verdict(thing.id)
    if (refusal) groups.set(refusal.why, { refusal, things: [...groups.get(refusal.why)?.things ?? [], thing] })
  }
  return [...groups.values()]
})
// An opinion that was written for one action is no reason for another.
watch(() => chosenOffer.value?.key, () => { text.value = ''; lacksReason.value = false })

async function takeAction() {
  const offer = chosenOffer.value!
  lacksReason.value = Boolean(offer.text?.required) && !text.value.trim()
  if (offer.fields) isFormOpen.value = true
  else if (!lacksReason.value) await perform(() => props.many.take(offer.text ? { [offer.text.key]: text.value.trim() || null } : {}))
}
</script>

<template>
  <section v-if="total" class="many no-print" aria-label="批量办理">
    <div class="head">
      <strong role="status">
        已选 {{ total }} 项<template v-if="chosenOffer && !busy">：<span class="in-order">{{ count }} 项可以{{ chosenOffer.word }}</span>
          <template v-if="count < total">，<span class="cannot">{{ total - count }} 项不能</span></template></template>
      </strong>
      <slot name="about" />
      <button type="button" class="as-link" :disabled="many.running" @click="many.clear()">取消选择</button>
      <span v-if="many.checking" class="hint last">正在核对可办理的事项…</span>
      <span v-else-if="many.outcome" class="last">{{ many.outcome }}</span>
      <span v-else-if="chosenOffer" class="hint last">每项分别生成办理记录；个别事项办理失败不影响其余事项</span>
    </div>
    <p v-if="many.problem" class="line refusal" role="alert">
      核对失败：{{ many.problem.title }} <button type="button" class="as-link" @click="many.check()">重试</button>
    </p>
    <ul v-if="refusals.length && !brief && !many.running" class="refusals">
      <li v-for="{ refusal, things } in refusals" :key="refusal.why" class="line refusal">
        <el-icon><WarningFilled /></el-icon>
        <span class="names">
          <template v-for="(thing, at) in things.slice(0, MOST_NAMED)" :key="thing.id">
            {{ at ? '、' : '' }}<RouterLink v-if="thing.path" :to="thing.path" @click="emit('leave')">{{ plainText(thing.name) }}</RouterLink>
            <template v-else>{{ plainText(thing.name) }}</template>
          </template>{{ things.length > MOST_NAMED ? `等 ${things.length} 项` : '' }}
        </span>
        <span class="why grow">{{ refusal.why }} <RouterLink v-if="refusal.mendPath" :to="refusal.mendPath" @click="emit('leave')">去补全 ›</RouterLink></span>
        <button type="button" class="as-link last" @click="many.tick(things, false)">清除勾选</button>
      </li>
    </ul>
    <p v-if="readFirst.length && !many.running" class="line first">
      <span>随机抽出 {{ readFirst.length }} 项，请先打开查看：</span>
      <span v-for="thing in readFirst" :key="thing.id">
        <RouterLink v-if="thing.path" :to="thing.path" @click="readIds.add(thing.id); emit('leave')">{{ plainText(thing.name) }} ›</RouterLink>
        <template v-else>{{ plainText(thing.name) }}</template>
        <span v-if="readIds.has(thing.id)" class="hint">（已看）</span>
      </span>
    </p>
    <div v-if="many.progress" class="acts">
      <span>正在{{ many.progress.word }}：{{ many.progress.passed }} / {{ many.progress.total }}</span>
      <el-progress :percentage="Math.round(100 * many.progress.passed / many.progress.total)" :show-text="false" :stroke-width="8" class="progress" />
      <span class="hint">停止或关闭页面后，已办理的事项仍然有效</span>
      <el-button class="stop" :loading="many.progress.stopping" @click="many.stop()">停止</el-button>
    </div>
    <div v-else class="acts">
      <label v-if="chosenOffer?.text && count" class="text">
        <span>{{ chosenOffer.text.required ? '理由' : '意见' }}</span>
        <el-input v-model="text" :placeholder="chosenOffer.text.required ? '必填，记入每一项' : '选填；记入每一项'" maxlength="500" @input="lacksReason = false" />
        <span v-if="lacksReason" class="lacking fault" role="alert">请填写理由。</span>
      </label>
      <span class="last" />
      <slot />
      <el-button v-for="offer in buttonOffers" :key="offer.key" @click="many.choose(offer.key)">{{ offer.word }}…</el-button>
      <el-dropdown v-if="menuOffers.length" trigger="click" placement="top-end" @command="many.choose">
        <el-button>其他办理<el-icon class="el-icon--right"><ArrowUp /></el-icon></el-button>
        <template #dropdown>
          <el-dropdown-menu>
            <el-dropdown-item v-for="offer in menuOffers" :key="offer.key" :command="offer.key">
              {{ offer.word }}<span class="hint">（{{ offer.can.length ? `${offer.can.length} 项可以` : '查看原因' }}）</span>
            </el-dropdown-item>
          </el-dropdown-menu>
        </template>
      </el-dropdown>
      <el-button v-if="chosenOffer" type="primary" :disabled="!count" :loading="many.checking" @click="takeAction">{{ verb }}</el-button>
      <span v-else-if="many.idle" class="hint">所选事项暂无您可批量办理的步骤</span>
    </div>
    <RequestForm v-if="chosenOffer?.fields" v-model:open="isFormOpen" :path="chosenOffer.path ?? ''" :own="chosenOffer.fields" :send="many.take" :title="verb"
      :verb="verb"
      next="填写的内容记入所选的每一项。" />
  </section>
</template>

<style scoped>
.many { flex: none; border-top: 2px solid var(--accent); background: var(--surface); }
.head, .line, .acts { display: flex; align-items: center; gap: var(--gap-1) var(--gap-3); margin: 0; padding: 6px var(--gap-4); }
.head, .acts, .first { flex-wrap: wrap; }
.head { padding-top: var(--gap-2); }
.head strong { font-size: 17px; }
.cannot, .refusal .el-icon { color: var(--near-text); }
.last { flex: none; margin-left: auto; }
.refusals { max-height: 102px; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
.line { border-top: 1px solid var(--line); font-size: var(--text-table); }
.refusal { background: #fdf6e3; }
.names { max-width: 45%; font-weight: 600; }
.names a { color: var(--ink); }
.first { background: var(--accent-soft); }
.acts { gap: var(--gap-2); padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
.acts :deep(.el-button + .el-button) { margin-left: 0; }
.text { display: flex; flex: 1; align-items: center; gap: var(--gap-2); min-width: 240px; max-width: 560px; white-space: nowrap; }
.progress { flex: 1; min-width: 120px; }
/* Not where the button stood that began it: a double click would stop at once. */
.stop { order: -1; }
</style>

<script setup lang="ts">
import { Close, Lock, Search, Star, StarFilled } from '@element-plus/icons-vue'
import { computed, onMounted, ref, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import { perform } from '@/ui/feedback'
import { groups } from './catalogue'
import { findFunctions, useFunctions, type OfficeFunction } from './functions'
import { groupIcons } from './groupIcons'
import { useMenuChoices } from './menuChoices'
import { useSession } from './session'
import WhomToAsk from './WhomToAsk.vue'

/** 全部功能: everything that the bureau uses, with a star for favourites and a lock on what belongs to other posts. */
const props = defineProps<{ recent: readonly string[] }>()
const emit = defineEmits<{ close: [] }>()
const [allFunctions, choices, session, router] = [useFunctions(), useMenuChoices(), useSession(), useRouter()]
const text = ref('')
const lockedEntry = ref<OfficeFunction>()
const field = useTemplateRef<HTMLInputElement>('field')
onMounted(() => field.value?.focus())

// People from outside are not shown the bureau's own functions, and the bureau is not shown those of enterprises.
const isInsider = computed(() => session.may('readSettings'))
const shownFunctions = computed(() => allFunctions.value.filter(one => !one.off && (one.may || (isInsider.value && one.permission !== 'answerOrders'))))
const matches = computed(() => (text.value.trim()
  ? findFunctions(shownFunctions.value, text.value)
  : shownFunctions.value.map(one => ({ one, path: one.path, as: one.title }))))
const columns = computed(() => groups.map(group => ({ group, hits: matches.value.filter(hit => hit.one.group === group) })).filter(each => each.hits.length))
const recentOnes = computed(() => props.recent.flatMap(key => shownFunctions.value.filter(one => one.key === key && one.may)))
const isStarred = (one: OfficeFunction) => choices.favourites.includes(one.key)

function openFirst() {
  const first = matches.value[0]
  if (!first || !text.value.trim()) return
  if (first.one.may) void router.push(first.path).then(() => emit('close'))
  else lockedEntry.value = first.one
}
</script>

<template>
  <section class="all-functions" aria-label="全部功能" @keydown.esc="emit('close')">
    <header>
      <h2>全部功能</h2>
      <el-input ref="field" v-model="text" placeholder="输入功能名称或常用叫法，如 一企一档、投诉、行政处罚" aria-label="查找功能" :suffix-icon="Search" @keydown.enter="openFirst" />
      <button type="button" class="close" aria-label="关闭全部功能" @click="emit('close')"><el-icon :size="18"><Close /></el-icon></button>
    </header>
    <p v-if="recentOnes.length && !text" class="lately">
      最近使用<RouterLink v-for="one in recentOnes" :key="one.key" :to="one.path" @click="emit('close')">{{ one.title }}</RouterLink>
    </p>
    <div class="scrolls">
      <p v-if="!columns.length" class="hint">未找到名为“{{ text.trim() }}”的功能，请更换或缩短关键词。</p>
      <div class="columns">
        <section v-for="{ group, hits } in columns" :key="group" :aria-label="group">
          <h3><el-icon><component :is="groupIcons[group]" /></el-icon>{{ group }}</h3>
          <p v-for="{ one, path, as } in hits" :key="one.key" :class="{ own: one.inMenu }">
            <template v-if="one.may">
              <RouterLink :to="path" :title="one.pages.filter(page => page.may).map(page => page.title).join('、')" @click="emit('close')">
                {{ one.title }}<small v-if="as !== one.title">{{ as }}</small>
              </RouterLink>
              <button type="button" class="star" :class="{ on: isStarred(one) }" :aria-pressed="isStarred(one)" :aria-label="`常用：${one.title}`"
                :title="isStarred(one) ? '移出常用' : '加入常用'" @click="perform(() => choices.toggle(one.key))">
                <el-icon :size="16"><StarFilled v-if="isStarred(one)" /><Star v-else /></el-icon><template v-if="!isStarred(one)">加入常用</template>
              </button>
            </template>
            <button v-else type="button" class="locked" @click="lockedEntry = one">{{ one.title }}<el-icon><Lock /></el-icon></button>
          </p>
        </section>
      </div>
    </div>
    <footer>
      <span><b>加粗</b>：您菜单中的 {{ shownFunctions.filter(one => one.inMenu).length }} 项</span>
      <span>其余功能可打开，也可加入常用</span>
      <span v-if="isInsider"><el-icon><Lock /></el-icon> 供其他岗位使用，打开可查看联系人</span>
      <span v-if="isInsider && choices.noLoggers">在线监控的功能在登记第一台监测设备后显示</span>
      <span v-else-if="isInsider && choices.off.length">本局停用了 {{ allFunctions.filter(one => one.off).length }} 项，系统管理员可重新启用</span>
    </footer>
    <el-dialog :model-value="lockedEntry !== undefined" :title="`“${lockedEntry?.title}”由其他岗位使用`" width="min(480px, 94vw)" append-to-body
      @close="lockedEntry = undefined">
      <WhomToAsk v-if="lockedEntry" :key="lockedEntry.key" :permission="lockedEntry.permission" :path="lockedEntry.path" @went="emit('close')" />
    </el-dialog>
  </section>
</template>

<style scoped>
.all-functions { display: flex; flex-direction: column; padding: 0 28px; background: var(--surface); box-shadow: var(--float); }
header { display: flex; flex: none; align-items: center; gap: var(--gap-4); padding: 16px 0 10px; }
h2 { font-size: 20px; white-space: nowrap; }
.el-input { max-width: 380px; }
button { display: inline-flex; align-items: center; gap: 4px; padding: 0; border: 0; background: none; font: inherit; cursor: pointer; }
.close { margin-left: auto; color: var(--ink-2); }
.lately { display: flex; flex: none; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin: 4px 0; color: var(--ink-3); font-size: 12px; }
.lately a { padding: 3px 12px; border: 1px solid #cfd7d3; border-radius: 14px; color: var(--ink); font-size: 13px; }
.scrolls { flex: 1; min-height: 0; padding: 6px 6px 0; margin: 0 -6px; overflow-y: auto; }
.columns { column-width: 150px; column-gap: 20px; }
.columns section { padding-bottom: 12px; break-inside: avoid; }
h3 { display: flex; align-items: center; gap: var(--gap-2); margin-bottom: 4px; padding: 4px 0 6px; border-bottom: 1px solid var(--line); font-size: 15px; }
h3 .el-icon { color: var(--accent); }
.columns p { display: flex; align-items: center; height: 28px; margin: 0 -6px; padding: 0 6px; border-radius: var(--radius); white-space: nowrap; }
.columns p:hover { background: var(--accent-soft); }
.columns a { flex: 1; overflow: hidden; color: var(--ink); text-decoration: none; text-overflow: ellipsis; }
.columns .own a, footer b { color: var(--accent); font-weight: 600; }
small { margin-left: 6px; color: var(--ink-3); font-size: 12px; font-weight: 400; }
.star { width: 0; overflow: hidden; color: var(--accent); font-size: 12px; opacity: 0; }
.star.on { color: var(--near); }
.star.on, .star:focus-visible, p:hover .star { width: auto; opacity: 1; }
@media (hover: none) { .star { width: auto; opacity: 1; } }
.locked { color: var(--ink-3); }
footer {
  display: flex; flex: none; flex-wrap: wrap; gap: 2px var(--gap-6); padding: 12px 0; border-top: 1px solid var(--line); color: var(--ink-2); font-size: 13px;
}
</style>

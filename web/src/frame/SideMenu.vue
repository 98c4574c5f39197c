<script setup lang="ts">
import { ArrowRight, Close, Menu, StarFilled, Top } from '@element-plus/icons-vue'
import { computed, ref } from 'vue'
import { useInbox } from '@/features/platform/inbox/boxes'
import { perform } from '@/ui/feedback'
import { useFunctions } from './functions'
import { useMenu } from './menu'
import { useMenuChoices } from './menuChoices'

defineProps<{ folded: boolean }>()
const emit = defineEmits<{ went: [] }>()
const showsAll = defineModel<boolean>('all', { required: true })

const [{ menu, here }, functions, choices, inbox] = [useMenu(), useFunctions(), useMenuChoices(), useInbox()]
const favourites = computed(() => choices.favourites.flatMap(key => functions.value.filter(one => one.key === key && one.may && !one.off)))
const editing = ref(false)
const moveToTop = (key: string) => perform(() => choices.keep([key, ...choices.favourites.filter(one => one !== key)]))
</script>

<template>
  <nav class="side-menu" aria-label="主菜单">
    <div class="scrolls">
      <RouterLink v-for="entry in menu" :key="entry.title" :to="entry.pages[0]!.path" class="entry" :class="{ current: entry === here.entry }"
        :aria-label="folded ? entry.title : undefined" :title="folded ? entry.title : undefined" @click="emit('went')">
        <el-icon :size="18"><component :is="entry.icon" /></el-icon>
        <template v-if="!folded">
          <span class="words"><b>{{ entry.title }}</b><small>{{ entry.question }}</small></span>
          <span v-if="entry.paths[0] === '/' && inbox.own" class="badge">{{ inbox.own > 99 ? '99+' : inbox.own }}</span>
        </template>
      </RouterLink>
      <section v-if="!folded" class="favourites" aria-label="我的常用">
        <header>
          我的常用
          <button v-if="favourites.length" type="button" class="as-link" @click="editing = !editing">{{ editing ? '完成' : '编辑' }}</button>
          <button v-else type="button" class="as-link" @click="showsAll = true">添加</button>
        </header>
        <p v-for="(one, at) in favourites" :key="one.key">
          <RouterLink :to="one.path" @click="emit('went')"><el-icon><StarFilled /></el-icon>{{ one.title }}</RouterLink>
          <template v-if="editing">
            <button v-if="at > 0" type="button" :aria-label="`把${one.title}移到最前`" @click="moveToTop(one.key)"><el-icon><Top /></el-icon></button>
            <button type="button" :aria-label="`移出${one.title}`" @click="perform(() => choices.toggle(one.key))"><el-icon><Close /></el-icon></button>
          </template>
        </p>
      </section>
    </div>
    <button type="button" class="all" aria-label="全部功能" :aria-expanded="showsAll" @click="showsAll = !showsAll">
      <el-icon :size="18"><Menu /></el-icon>
      <template v-if="!folded"><span class="words">全部功能</span><el-icon><ArrowRight /></el-icon></template>
    </button>
  </nav>
</template>

<style scoped>
.side-menu { display: flex; flex-direction: column; height: 100%; background: var(--surface); }
.scrolls { flex: 1; min-height: 0; padding-top: var(--gap-2); overflow-y: auto; }
.entry { display: flex; align-items: flex-start; gap: 10px; padding: 8px var(--gap-3) 8px 18px; color: var(--ink); text-decoration: none; }
.entry .el-icon { flex: none; margin-top: 2px; color: var(--ink-2); }
.entry b { font-size: 15px; font-weight: 600; }
.entry small { display: block; color: var(--ink-2); font-size: 12px; white-space: nowrap; }
.entry:hover { background: var(--page); }
.entry.current { background: var(--accent-soft); box-shadow: inset 3px 0 0 var(--accent); }
.entry.current b, .entry.current .el-icon { color: var(--accent); }
/* The eleven entries fit into a low window without their questions. */
@media (max-height: 720px) { .entry small { display: none; } }
.side-menu :deep(:focus-visible) { outline-offset: -2px; }
.words { flex: 1; text-align: left; }
.badge {
  min-width: 20px; padding: 0 6px; border-radius: 10px; background: var(--overdue); color: #fff;
  font-size: 12px; line-height: 18px; text-align: center; font-variant-numeric: tabular-nums;
}
.favourites { padding: var(--gap-2) var(--gap-3) var(--gap-2) 18px; border-top: 1px solid var(--line); }
.favourites header { display: flex; justify-content: space-between; padding: 4px 4px 4px 0; color: var(--ink-3); font-size: 12px; }
.favourites p { display: flex; align-items: center; margin: 0; font-size: 13px; }
.favourites a { display: flex; flex: 1; align-items: center; gap: var(--gap-2); padding: 6px 0; color: var(--ink); white-space: nowrap; }
.favourites a .el-icon { color: var(--near); font-size: 16px; }
.favourites p button { display: flex; padding: 3px; border: 0; background: none; color: var(--ink-2); cursor: pointer; }
.all {
  display: flex; flex: none; align-items: center; gap: var(--gap-2); height: 46px; padding: 0 17px; border: 0; border-top: 1px solid var(--line);
  background: none; color: var(--ink); font: inherit; cursor: pointer;
}
.all:hover, .all[aria-expanded='true'] { background: var(--accent-soft); color: var(--accent); }
</style>

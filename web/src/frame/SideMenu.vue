<script setup lang="ts">
import { ArrowRight, Close, Menu, StarFilled, Top } from '@element-plus/icons-vue'
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useInbox } from '@/features/platform/inbox/boxes'
import { perform } from '@/ui/feedback'
import { functionAt, useFunctions } from './functions'
import { groupIcons } from './groupIcons'
import { useMenu, type MenuBranch } from './menu'
import { useMenuChoices } from './menuChoices'

defineProps<{ folded: boolean }>()
const emit = defineEmits<{ went: [] }>()
const showsAll = defineModel<boolean>('all', { required: true })

const [menu, functions, choices, inbox, route] = [useMenu(), useFunctions(), useMenuChoices(), useInbox(), useRoute()]
const activePath = computed(() => functionAt(functions.value, route.path)?.path ?? route.path)
const favourites = computed(() => choices.favourites.flatMap(key => functions.value.filter(one => one.key === key && one.may && !one.off)))
const editing = ref(false)
const moveToTop = (key: string) => perform(() => choices.keep([key, ...choices.favourites.filter(one => one !== key)]))

// The first group is never collapsed. Any other group with a single function is shown as that function.
const isFlat = (branch: MenuBranch) => branch.group === '工作台' || branch.entries.length === 1
const todoCount = computed(() => inbox.own)

// A long group can extend below the window, so the active entry is scrolled into view.
const nav = useTemplateRef('nav')
const unfoldsInMillis = 350
watch(activePath, (_now, _before, onCleanup) => {
  const timer = setTimeout(() => {
    const entry = nav.value?.querySelector('.el-menu-item.is-active')
    if (nav.value && entry) nav.value.scrollTop += Math.max(0, entry.getBoundingClientRect().bottom - nav.value.getBoundingClientRect().bottom)
  }, unfoldsInMillis)
  onCleanup(() => clearTimeout(timer))
}, { immediate: true })
</script>

<template>
  <nav class="side-menu" aria-label="主菜单">
    <div ref="nav" class="scrolls">
      <el-menu router :default-active="activePath" :collapse="folded" :collapse-transition="false" unique-opened @select="emit('went')">
        <template v-for="branch in menu" :key="branch.group">
          <template v-if="isFlat(branch)">
            <el-menu-item v-for="entry in branch.entries" :key="entry.key" :index="entry.path">
              <el-icon><component :is="groupIcons[entry.key] ?? groupIcons[branch.group]" /></el-icon>
              <template #title>
                <span class="words">{{ entry.title }}</span>
                <span v-if="entry.path === '/' && todoCount" class="badge">{{ todoCount > 99 ? '99+' : todoCount }}</span>
              </template>
            </el-menu-item>
          </template>
          <el-sub-menu v-else :index="branch.group">
            <template #title>
              <el-icon><component :is="groupIcons[branch.group]" /></el-icon>
              <span class="words">{{ branch.group }}</span>
            </template>
            <el-menu-item v-for="entry in branch.entries" :key="entry.key" :index="entry.path">{{ entry.title }}</el-menu-item>
          </el-sub-menu>
        </template>
      </el-menu>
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
.scrolls { flex: 1; min-height: 0; overflow-y: auto; }
.el-menu {
  --el-menu-item-height: 40px; --el-menu-sub-item-height: 32px; --el-menu-base-level-padding: 14px; --el-menu-level-padding: 29px;
  --el-menu-text-color: var(--ink); --el-menu-hover-bg-color: var(--page); border-right: 0; padding: var(--gap-2) 0;
}
.el-menu-item, .side-menu :deep(.el-sub-menu__title) { font-size: 14px; }
.el-menu-item.is-active { background: var(--accent-soft); color: var(--accent); font-weight: 600; }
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

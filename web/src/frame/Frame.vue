<script setup lang="ts">
import { Expand, Fold } from '@element-plus/icons-vue'
import zhCn from 'element-plus/es/locale/lang/zh-cn'
import { computed, defineAsyncComponent, onMounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { onEntry, onKept } from '@/api/client'
import { askForDoubles } from '@/ui/correct/doubles'
import { useRemembered } from '@/ui/remembered'
import { showPending } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import ExplanationDrawer from '@/ui/ExplanationDrawer.vue'
import AllFunctions from './AllFunctions.vue'
import Bell from './Bell.vue'
import ClockHold from './ClockHold.vue'
import DivisionPicker from './DivisionPicker.vue'
import IncomingCalls from '@/features/matters/calls/IncomingCalls.vue'
import { useInbox } from '@/features/platform/inbox/boxes'
import { helpFor } from '@/features/platform/manual/places'
import { followDemo } from './demoProgress'
import { useDivisions } from './divisions'
import FurtherLists from './FurtherLists.vue'
import { functionAt, useFunctions } from './functions'
import { useMenuChoices } from './menuChoices'
import MyExports from './MyExports.vue'
import { shellFor } from './PageShell'
import PageTabs from './PageTabs.vue'
import PlantPicker from './PlantPicker.vue'
import PostSwitcher from './PostSwitcher.vue'
import SegmentPicker from './SegmentPicker.vue'
import SearchBox from './SearchBox.vue'
import SectionLinks from './SectionLinks.vue'
import { useSession } from './session'
import SideMenu from './SideMenu.vue'
import { useTabs } from './tabs'
import { usePaper } from './usePaper'

const route = useRoute()
const router = useRouter()
const tabs = useTabs()
const session = useSession()
const divisions = useDivisions()
const inbox = useInbox()

const folded = useRemembered('menu.folded', false)
const narrow = ref(matchMedia('(max-width: 900px)').matches)
const isOverlayOpen = ref(false)
matchMedia('(max-width: 900px)').addEventListener('change', event => { narrow.value = event.matches; isOverlayOpen.value = false })

const [functions, choices] = [useFunctions(), useMenuChoices()]
const showsAll = ref(false)
// The keys of recently used functions that are not in the menu.
const recentKeys = useRemembered<string[]>('menu.recent', [])
watch(() => route.path, path => {
  showsAll.value = false
  const usedFunction = functionAt(functions.value, path)
  if (usedFunction && !usedFunction.inMenu) recentKeys.value = [usedFunction.key, ...recentKeys.value.filter(key => key !== usedFunction.key)].slice(0, 6)
}, { immediate: true })

const help = computed(() => helpFor(session.post?.role, route.matched[0]?.path ?? '/'))

const WaitingHere = defineAsyncComponent(() => import('@/features/platform/inbox/WaitingHere.vue'))
const DemoTour = defineAsyncComponent(() => import('@/features/platform/tour/DemoTour.vue'))
const tourStep = useRemembered<number | null>('tour.step', null)
watch(() => 'tour' in route.query, asked => { if (asked) tourStep.value = 0 }, { immediate: true })
const demoPercent = ref(100)
watch(() => session.demo, demo => { if (demo) followDemo(({ percent }) => { demoPercent.value = percent }) }, { immediate: true })

const cachedPaths = computed(() => tabs.tabs.map(tab => tab.path))

// The route may change before its component has loaded; the tab opens once the component is available.
watch(() => route.fullPath, () => { if (!route.meta.bare) tabs.visit(route) }, { immediate: true })
watch(() => [route.path, tabs.tabs.find(tab => tab.path === route.path)?.title], ([, title]) => {
  document.title = `${title ?? route.meta.title} - 清鉴`
}, { immediate: true })

// The link that was followed has left with its page, so the keyboard would start again from the top.
const content = ref<HTMLElement>()
watch(() => route.path, () => { if (document.activeElement === document.body) content.value?.focus({ preventScroll: true }) }, { flush: 'post' })

function toggleMenu() {
  if (narrow.value) isOverlayOpen.value = !isOverlayOpen.value
  else folded.value = !folded.value
}

usePaper()
onKept(showPending)
onEntry(askForDoubles)
onMounted(() => divisions.load())
useLive('settings', () => void choices.load())
watch(() => session.post?.id, () => { if (session.post) void Promise.all([inbox.ask(), choices.load()]) }, { immediate: true })
useLive('place', () => void divisions.load())
useLive('inbox', () => void inbox.ask())
</script>

<template>
  <el-config-provider :locale="zhCn">
    <div class="frame print-whole">
      <a class="skip" href="#content" @click.prevent="content?.focus()">跳到内容</a>
      <header class="top no-print">
        <button type="button" class="fold" :aria-label="folded ? '展开菜单' : '收起菜单'" @click="toggleMenu">
          <el-icon :size="18"><Expand v-if="folded || narrow" /><Fold v-else /></el-icon>
        </button>
        <RouterLink to="/" class="logo"><img src="/qingjian.svg" alt="" width="24" height="24"><b>清鉴</b></RouterLink>
        <span v-if="divisions.home?.bureau" class="bureau">{{ divisions.home.bureau }}</span>
        <span v-if="session.demo" class="demo" title="数据均为虚构，仅供演示">{{ demoPercent < 100 ? `演示数据导入中 ${demoPercent}%` : '演示' }}</span>
        <el-button v-if="session.demo && !narrow" type="primary" size="small" round title="查看举报办理全流程" @click="tourStep = 0">导览</el-button>
        <div class="search"><SearchBox /></div>
        <PlantPicker />
        <SegmentPicker v-if="session.may('readSources') && !session.post?.enterpriseId" />
        <DivisionPicker v-if="session.plants.length < 2" />
        <a class="manual" :href="help" target="_blank" rel="noopener">帮助</a>
        <MyExports v-if="session.post" :key="session.post.id" />
        <Bell />
        <PostSwitcher />
      </header>
      <ClockHold v-if="session.post" />
      <div class="below">
        <aside class="menu no-print" :class="{ folded, narrow, overlay: isOverlayOpen }">
          <SideMenu v-model:all="showsAll" :folded="folded && !narrow" @went="isOverlayOpen = showsAll = false" />
        </aside>
        <div v-if="narrow && isOverlayOpen" class="veil" @click="isOverlayOpen = false" />
        <div class="right">
          <template v-if="showsAll">
            <div class="veil" @click="showsAll = false" />
            <AllFunctions class="all-functions" :recent="recentKeys" @close="isOverlayOpen = showsAll = false" />
          </template>
          <PageTabs />
          <SectionLinks />
          <WaitingHere />
          <main id="content" ref="content" class="content print-whole" tabindex="-1">
            <RouterView v-slot="{ Component, route: now }">
              <KeepAlive :include="cachedPaths">
                <component :is="shellFor(now.path)" v-if="Component" :key="now.path" :route="now">
                  <component :is="Component" />
                  <FurtherLists />
                </component>
              </KeepAlive>
            </RouterView>
          </main>
          <DemoTour v-if="session.demo && tourStep !== null" :key="session.post?.id" v-model="tourStep" />
          <el-button v-else-if="session.demo && narrow && route.path === '/'" class="no-print" type="primary" @click="tourStep = 0">导览</el-button>
        </div>
      </div>
      <ExplanationDrawer />
      <IncomingCalls v-if="session.may('watchCrews') || session.may('standDuty')" :key="session.post?.id" />
      <span class="only-read" aria-live="polite">{{ router.currentRoute.value.meta.title }}</span>
    </div>
  </el-config-provider>
</template>

<style scoped>
.frame { display: flex; flex-direction: column; height: 100vh; }
.skip { position: absolute; left: -999px; top: 8px; z-index: 3000; padding: 6px 12px; background: var(--surface); border: 1px solid var(--accent); }
.skip:focus { left: 8px; }
.top {
  display: flex; align-items: center; gap: var(--gap-3); flex: none; height: 52px;
  padding: 0 var(--gap-4) 0 var(--gap-2); background: var(--surface); border-bottom: 1px solid var(--line);
}
.fold { display: flex; padding: 8px; border: 0; background: none; border-radius: var(--radius); cursor: pointer; color: var(--ink-2); }
.fold:hover { background: var(--page); }
.logo {
  display: flex; align-items: center; gap: var(--gap-2); color: var(--ink); text-decoration: none;
  font-size: 18px; letter-spacing: .06em; white-space: nowrap;
}
.bureau { flex: 0 1 auto; min-width: 0; max-width: 260px; overflow: hidden; color: var(--ink-2); text-overflow: ellipsis; white-space: nowrap; }
.demo { padding: 0 8px; border: 1px solid var(--near); border-radius: 10px; color: var(--near-text); font-size: 12px; white-space: nowrap; }
.manual { flex: none; color: var(--ink-2); }
.search { flex: 1; min-width: 60px; display: flex; justify-content: center; }
.below { display: flex; flex: 1; min-height: 0; position: relative; }
.menu { flex: none; width: 184px; border-right: 1px solid var(--line); background: var(--surface); }
.menu.folded { width: 54px; }
.menu.narrow { position: absolute; z-index: 1500; top: 0; bottom: 0; left: 0; width: 200px; visibility: hidden; box-shadow: var(--float); }
.menu.narrow.overlay { visibility: visible; }
.veil { position: absolute; inset: 0; top: 0; left: 0; z-index: 1400; background: rgb(0 0 0 / 25%); }
.all-functions { position: absolute; z-index: 1600; top: 0; bottom: 0; left: 0; width: 100%; max-width: 1120px; }
.right { position: relative; flex: 1; min-width: 0; display: flex; flex-direction: column; }
.content { flex: 1; min-height: 0; overflow: auto; outline: 0; }
.content :deep(.page-shell) { display: flex; flex-direction: column; min-height: 100%; padding: var(--gap-4); }
@media (max-width: 900px) { .logo b, .bureau, .demo { display: none; } .top { gap: var(--gap-2); } }
</style>

<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import { entriesOf, place } from './entries'

const [route, router, isNavOpen, isMoreOpen] = [useRoute(), useRouter(), ref(false), ref(false)]
const bureau = computed(() => place.value?.bureau)
void get('/api/public/place').then(known => { place.value = known }, () => {})
watch(() => route.path, () => { isNavOpen.value = false })
</script>

<template>
  <!-- Within the page of another site only the content is shown. -->
  <main v-if="route.meta.bare" class="bare"><RouterView /></main>
  <div v-else class="public">
    <header>
      <RouterLink to="/" class="logo">
        <img src="/qingjian.svg" alt="" width="26" height="26"><span><small v-if="bureau">{{ bureau }}</small><b>生态环境信息公开</b></span>
      </RouterLink>
      <button type="button" class="fold" :aria-expanded="isNavOpen" @click="isNavOpen = !isNavOpen">栏目</button>
      <nav aria-label="栏目" :class="{ open: isNavOpen }">
        <RouterLink v-for="entry in entriesOf(router, 'head')" :key="entry.path" :to="entry.path">{{ entry.meta.title }}</RouterLink>
        <details :open="isNavOpen" @toggle="event => { isMoreOpen = (event.target as HTMLDetailsElement).open }"><summary>更多</summary><div v-if="isMoreOpen">
          <RouterLink v-for="entry in entriesOf(router, 'more')" :key="entry.path" :to="entry.path">{{ entry.meta.title }}</RouterLink></div></details>
      </nav>
    </header>
    <main><RouterView /></main>
    <footer>
      <p>{{ bureau ? `主办单位：${bureau}。` : '' }}本站公开的内容由发布单位负责；发现错误请向发布单位反映。</p>
      <p><a href="/">工作人员与企业登录</a></p>
    </footer>
  </div>
</template>

<style scoped>
.public { min-height: 100vh; display: flex; flex-direction: column; }
header {
  display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: var(--gap-2) var(--gap-6);
  padding: var(--gap-3) max(var(--gap-4), calc((100% - 1080px) / 2 + var(--gap-4))); background: var(--surface); border-bottom: 1px solid var(--line);
}
.logo { display: flex; align-items: center; gap: var(--gap-2); color: var(--ink); font-size: 18px; text-decoration: none; }
.logo small { display: block; color: var(--ink-2); font-size: 13px; line-height: 1.2; }
nav { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-6); font-size: 16px; }
nav a, summary { padding: 8px 2px; color: var(--ink-2); cursor: pointer; }
nav a.router-link-exact-active { color: var(--accent); box-shadow: 0 2px 0 var(--accent); }
details { position: relative; } summary { list-style: none; } summary::after { content: ' ▾'; } summary::-webkit-details-marker { display: none; }
details div {
  position: absolute; right: 0; z-index: 30; display: grid; min-width: 160px; padding: var(--gap-2) var(--gap-4); border: 1px solid var(--line);
  border-radius: var(--radius); background: var(--surface); box-shadow: var(--float);
}
.fold {
  display: none; min-height: 44px; padding: 0 16px; border: 1px solid #82908a; border-radius: var(--radius); background: var(--surface); font-size: 16px;
}
.bare { padding: var(--gap-3); max-width: none; }
main { flex: 1; width: 100%; max-width: 1080px; margin: 0 auto; padding: var(--gap-6) var(--gap-4); }
footer { padding: var(--gap-4); border-top: 1px solid var(--line); color: var(--ink-3); font-size: 13px; text-align: center; }
@media (max-width: 760px) {
  .fold { display: block; } nav { display: none; } nav.open { display: grid; width: 100%; gap: 0; } nav a { min-height: 44px; padding: 10px 2px; }
  nav.open summary { display: none; } nav.open details > div { position: static; padding: 0; border: 0; box-shadow: none; }
}
</style>
